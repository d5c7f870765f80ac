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
 * Reads the files of a {@link Journal}, the oldest first. Of each file it reads the whole frames of the last pass. What follows the last of
 * them was never synced, or is of an earlier pass. A gap before a whole frame is damage, because each frame was synced before the next one
 * was written. Takes constant memory.
 *
 * <p>For one thread. The journal may be written meanwhile.
 */
final class JournalReader {
    /** Two passes through one file have numbers that are closer than this. */
    private static final long PASSES_APART = 1 << 20;

    private final ByteBuffer buffer = ByteBuffer.allocate(JournalFrame.LARGEST);
    private final List<Damage> damage = new ArrayList<>();

    /** The first position of the present file that the disk could not read since the last whole frame; -1 when there is none. */
    private long unreadableAt = -1;

    /**
     * A place where frames were lost that may have been synced. Nothing tells which logs they were of.
     *
     * @param position the first byte of the file that is lost
     */
    record Damage(Path file, long position) {}

    private record Pass(Path path, long number) {}

    /**
     * Hands out all pieces in the order in which they were written.
     *
     * @param directory the storage's
     * @return the first damage of each file; empty when the journal is whole
     */
    List<Damage> read(Path directory, JournalFrame.Pieces to) throws IOException {
        List<Pass> passes = new ArrayList<>();
        for (Path path : JournalFiles.paths(directory)) {
            if (!DiskFiles.isAbsent(path)) {
                try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
                    unreadableAt = -1;
                    lastPass(channel).ifPresent(number -> passes.add(new Pass(path, number)));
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

    /**
     * The pass of the first whole frame. Empty when the file has no synced frame: a crash has torn the first frame of a new pass, and the whole
     * frames behind it are of an earlier pass.
     */
    private OptionalLong lastPass(FileChannel channel) throws IOException {
        long first = findFrame(channel, 0, _ -> true);
        if (first < 0) {
            return OptionalLong.empty();
        }
        long pass = JournalFrame.pass(buffer);
        return first > 0 && beginsAfter(channel, pass) ? OptionalLong.empty() : OptionalLong.of(pass);
    }

    /** Whether the first header names a later pass, and not because its number is damaged. */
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
            unreadableAt = -1;
            for (long next = findFrame(channel, 0, ofPass); next >= 0; next = findFrame(channel, end, ofPass)) {
                long expected = end;
                end = next + JournalFrame.inPages(buffer.limit());
                JournalFrame.read(buffer, to);
                if (next > expected && !wasWrittenMeanwhile(channel, expected, pass.number())) {
                    note(pass.path(), expected);
                }
                unreadableAt = -1;
            }
            if (unreadableAt == end) { // a synced frame may stand there
                note(pass.path(), end);
            }
        }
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
     * Reads the next whole frame from a position on. Damage may be of any length, so the search goes to the end of the file.
     *
     * @param pass whether a pass is wanted
     * @return where the frame begins; -1 when there is none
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

    /** Reads the header of a frame, whole or not, and returns the length that it names. */
    private Optional<Integer> headerAt(FileChannel channel, long position) throws IOException {
        return fill(channel, position, JournalFrame.HEADER) ? JournalFrame.length(buffer) : Optional.empty();
    }

    /** Returns false when the file ends before, or the disk cannot read the bytes. */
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
