package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the disk's queue of reads short, because the sync of a new record waits behind that queue. The advice is given in steps. After each step, the
 * caller waits until the step before has been read. So the disk always has work, but at most two steps of work.
 *
 * <p>Safe for use by several platform threads.
 */
final class PacedAdvice implements ReadAhead.Advice {
    private static final int STEP_BYTES = 1 << 20;

    /** A smaller read counts as so many bytes, because a disk also limits the reads in a second. */
    private static final int MIN_COUNTED_BYTES = 32 << 10;

    private record LastByte(Path file, long position) {}

    private final ReadAhead.Advice advice;
    private final ObjLongConsumer<Path> awaitByte;
    private final AtomicLong advisedBytes = new AtomicLong();
    private final AtomicReference<@Nullable LastByte> lastStep = new AtomicReference<>();

    PacedAdvice(ReadAhead.Advice advice) {
        this(advice, PacedAdvice::readByte);
    }

    PacedAdvice(ReadAhead.Advice advice, ObjLongConsumer<Path> awaitByte) {
        this.advice = advice;
        this.awaitByte = awaitByte;
    }

    @Override
    public void willNeed(Path file, List<PageCache.Range> ranges) {
        int first = 0;
        for (int i = 0; i < ranges.size(); i++) {
            PageCache.Range range = ranges.get(i);
            if (endsStep(Math.max(range.length(), MIN_COUNTED_BYTES))) {
                advice.willNeed(file, ranges.subList(first, i + 1));
                first = i + 1;
                LastByte before = lastStep.getAndSet(new LastByte(file, range.position() + range.length() - 1));
                if (before != null) {
                    awaitByte.accept(before.file(), before.position());
                }
            }
        }
        if (first < ranges.size()) {
            advice.willNeed(file, ranges.subList(first, ranges.size()));
        }
    }

    private boolean endsStep(long bytes) {
        return advisedBytes.addAndGet(bytes) % STEP_BYTES < bytes;
    }

    private static void readByte(Path file, long position) {
        try (RandomAccessFile opened = new RandomAccessFile(file.toString(), "r")) {
            opened.seek(position);
            var _ = opened.read();
        } catch (IOException _) {
            // The file may be deleted by now. A reader of the file's records meets any other fault itself.
        }
    }
}
