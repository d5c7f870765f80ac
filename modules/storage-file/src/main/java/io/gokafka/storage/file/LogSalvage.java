package io.gokafka.storage.file;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.SalvageListener;
import io.gokafka.api.storage.StorageException;
import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** Finds the segments of a corrupt log for {@link SegmentSalvage}, using the manifest or, failing that, the file names. */
final class LogSalvage {
    private LogSalvage() {}

    static void run(Path directory, SalvageListener listener) {
        try {
            List<SegmentInfo> segments;
            Place first = new Place(0, 0, 0);
            try {
                Manifest manifest = Manifest.read(directory);
                segments = manifest.segments();
                first = new Place(manifest.firstIndex(), manifest.startOffset(), 0);
            } catch (CorruptLogException _) {
                segments = byNames(directory);
            }
            boolean goesOn = true;
            for (int i = 0; goesOn && i < segments.size(); i++) {
                Place end = i + 1 < segments.size()
                        ? new Place(
                                segments.get(i + 1).baseIndex(),
                                segments.get(i + 1).baseOffset(),
                                0)
                        : SegmentSalvage.OPEN_END;
                Path file = directory.resolve(segments.get(i).fileName());
                try (FileChannel channel = FileChannel.open(file)) {
                    goesOn = new SegmentSalvage(file, channel, segments.get(i), end).run(first, listener);
                } catch (NoSuchFileException _) {
                    listener.gap(file + " is missing");
                }
            }
        } catch (IOException e) {
            throw new StorageException("cannot read the log in " + directory + ": " + FileErrors.explain(e), e);
        }
    }

    private static List<SegmentInfo> byNames(Path directory) throws IOException {
        return DiskFiles.list(directory).stream()
                .flatMap(file -> SegmentInfo.ofFileName(file.getFileName().toString()).stream())
                .sorted(Comparator.comparingLong(SegmentInfo::baseIndex).thenComparingLong(SegmentInfo::serial))
                .toList();
    }
}
