package io.gokafka.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * Reads the files of a {@link Journal}, oldest first, taking the intact frames of each file's last pass. A gap before an intact frame means
 * corruption, because each frame was fsynced before the next one was written. Anything but the end mark after the last of those frames may
 * be either corruption or a torn write. Uses constant memory.
 *
 * <p>Not thread-safe. The journal may be written concurrently.
 */
final class JournalReader {
    /** The numbers of two passes through the same file differ by less than this. */
    private static final long PASSES_APART = 1 << 20;

    private final ByteBuffer buffer = ByteBuffer.allocate(JournalFrame.LARGEST);
    private final List<Damage> damage = new ArrayList<>();
    private final List<Damage> doubtfulTails = new ArrayList<>();

    /** The first position in the current file with a disk read error since the last intact frame; -1 if there is none. */
    private long unreadableAt = -1;

    /**
     * A location where frames that may have been fsynced were lost. There is no way to tell which logs they belonged to.
     *
     * @param position the position of the first lost byte in the file
     */
    record Damage(Path file, long position) {}

    private record Pass(Path path, long number) {}

    /**
     * Passes on all pieces in the order in which they were written.
     *
     * @param directory the storage directory
     * @return the first corruption in each file; empty if the journal is intact
     */
    List<Damage> read(Path directory, JournalFrame.Pieces to) throws IOException {
        List<Pass> passes = new ArrayList<>();
        for (Path path : JournalFiles.paths(directory)) {
            if (!DiskFiles.isAbsent(path)) {
                try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
                    unreadableAt = -1;
                    OptionalLong pass = lastPass(channel);
                    if (pass.isPresent()) {
                        passes.add(new Pass(path, pass.getAsLong()));
                    } else if (channel.size() > 0) {
                        doubtfulTails.add(new Damage(path, 0));
                    }
                    if (unreadableAt == 0) {
                        note(path, 0);
                    }
                }
            }
        }
        passes.sort(Comparator.comparingLong(Pass::number));
        for (Pass pass : passes) {
            read(pass, to);
        }
        return List.copyOf(damage);
    }

    /** Where {@link #read} found a file to end in what may be a corrupt frame. Meaningless if the journal was written concurrently. */
    List<Damage> doubtfulTails() {
        return List.copyOf(doubtfulTails);
    }

    /**
     * The pass of the first intact frame. Empty if the file has no fsynced frame, as when a crash tore the first frame of a new pass and
     * the intact frames after it belong to an earlier pass.
     */
    private OptionalLong lastPass(FileChannel channel) throws IOException {
        long first = findFrame(channel, 0, _ -> true);
        if (first < 0) {
            return OptionalLong.empty();
        }
        long pass = JournalFrame.pass(buffer);
        return first > 0 && beginsAfter(channel, pass) ? OptionalLong.empty() : OptionalLong.of(pass);
    }

    /** Whether the first header really has a later pass number, as opposed to a corrupt one. */
    private boolean beginsAfter(FileChannel channel, long pass) throws IOException {
        Optional<Integer> length = headerAt(channel, 0);
        if (length.isEmpty()) {
            return false;
        }
        long named = JournalFrame.pass(buffer);
        return named > pass
                && named - pass < PASSES_APART
                && !(fill(channel, 0, length.get()) && JournalFrame.isUndamagedIn(buffer, pass));
    }

    private void read(Pass pass, JournalFrame.Pieces to) throws IOException {
        try (FileChannel channel = FileChannel.open(pass.path(), StandardOpenOption.READ)) {
            LongPredicate ofPass = number -> number == pass.number();
            long end = 0;
            boolean isEmpty = true; // a pass begins with an empty frame, which its first frame overwrites
            unreadableAt = -1;
            for (long next = findFrame(channel, 0, ofPass); next >= 0; next = findFrame(channel, end, ofPass)) {
                long expected = end;
                end = next + JournalFrame.inPages(buffer.limit());
                isEmpty = buffer.limit() == JournalFrame.HEADER;
                JournalFrame.read(buffer, to);
                if (next > expected && !wasWrittenMeanwhile(channel, expected, pass.number())) {
                    note(pass.path(), expected);
                }
                unreadableAt = -1;
            }
            if (unreadableAt == end) { // the unreadable bytes may hold an fsynced frame
                note(pass.path(), end);
            } else if (!isEmpty && !endsAt(channel, end, pass.number())) {
                doubtfulTails.add(new Damage(pass.path(), end));
            }
        }
    }

    private boolean endsAt(FileChannel channel, long position, long pass) throws IOException {
        return position >= channel.size()
                || (fill(channel, position, JournalFrame.HEADER) && buffer.equals(JournalFrame.endMark(pass)));
    }

    private boolean wasWrittenMeanwhile(FileChannel channel, long position, long pass) throws IOException {
        return isFrameAt(channel, position, number -> number == pass) || beginsAfter(channel, pass);
    }

    private void note(Path file, long position) {
        if (damage.stream().noneMatch(known -> known.file().equals(file))) {
            damage.add(new Damage(file, position));
        }
    }

    /**
     * Reads the next intact frame at or after a position. Corruption can have any length, so the search runs to the end of the file.
     *
     * @param pass selects the passes to accept
     * @return the frame's start position, or -1 if there is none
     */
    private long findFrame(FileChannel channel, long from, LongPredicate pass) throws IOException {
        long size = channel.size();
        for (long at = from; at < size; at += JournalFrame.PAGE) {
            if (isFrameAt(channel, at, pass)) {
                return at;
            }
        }
        return -1;
    }

    private boolean isFrameAt(FileChannel channel, long position, LongPredicate pass) throws IOException {
        Optional<Integer> length = headerAt(channel, position);
        return length.isPresent()
                && pass.test(JournalFrame.pass(buffer))
                && fill(channel, position, length.get())
                && JournalFrame.isUndamaged(buffer);
    }

    /** Reads a frame's header, whether or not the frame is intact, and returns the length that it declares. */
    private Optional<Integer> headerAt(FileChannel channel, long position) throws IOException {
        return fill(channel, position, JournalFrame.HEADER) ? JournalFrame.length(buffer) : Optional.empty();
    }

    /** Returns false if the file is too short, or the disk reports a read error. */
    private boolean fill(FileChannel channel, long position, int length) throws IOException {
        buffer.clear().limit(length);
        try {
            while (buffer.hasRemaining()) {
                if (channel.read(buffer, position + buffer.position()) < 0) {
                    return false;
                }
            }
        } catch (IOException e) {
            if (!ReadFaults.isOfDisk(e)) {
                throw e;
            }
            unreadableAt = unreadableAt < 0 ? position : unreadableAt;
            return false;
        }
        buffer.flip();
        return true;
    }
}
