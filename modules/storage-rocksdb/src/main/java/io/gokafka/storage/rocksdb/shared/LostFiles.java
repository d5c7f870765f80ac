package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Finds the logs with live bytes in an indexed file that is missing or truncated. The result is not persisted, so restoring the file
 * recovers any log that the broker has not replaced in the meantime.
 */
final class LostFiles {
    private LostFiles() {}

    /** A description of each affected log's problem, by log number. */
    static Map<Long, String> find(Places places, List<LogImage> logs) throws IOException {
        Map<Long, String> damage = new HashMap<>();
        LogFolder folder = places.files().folder();
        for (Map.Entry<Integer, Long> file : places.index().filesAtOpening().entrySet()) {
            long length = Disk.sizeOf(folder.file(file.getKey()));
            if (length < file.getValue()) {
                String how = folder.file(file.getKey())
                        + (length < 0 ? " is missing" : " ends at byte " + length + " of " + file.getValue());
                owners(places, logs, file.getKey(), length).forEach(log -> damage.putIfAbsent(log, how));
            }
        }
        return damage;
    }

    private static List<Long> owners(Places places, List<LogImage> logs, int file, long length) {
        Liveness liveness = new Liveness(logs.stream()
                .map(log -> new Liveness.Owner(log, OptionalLong.empty()))
                .toList());
        Stream<Long> ofEntries = places.index().read(database -> database.summary(file)).orElse(List.of()).stream()
                .filter(chunk -> liveness.isLive(chunk) && endsBeyond(places, chunk, file, length))
                .map(ChunkSummary::log);
        Stream<Long> ofSnapshots = logs.stream()
                .filter(log -> log.snapshot()
                        .filter(frame -> frame.file() == file && Place.position(frame.place()) + frame.size() > length)
                        .isPresent())
                .map(LogImage::number);
        return Stream.concat(ofEntries, ofSnapshots).toList();
    }

    /** False for a chunk that the index finds in another file. */
    private static boolean endsBeyond(Places places, ChunkSummary summary, int file, long length) {
        return places
                .index()
                .read(database ->
                        database.chunks(summary.log(), summary.segment(), Chunk.Measure.INDEX, summary.firstIndex(), 1))
                .stream()
                .anyMatch(chunk -> chunk.file() == file && chunk.endPosition(chunk.count() - 1) > length);
    }
}
