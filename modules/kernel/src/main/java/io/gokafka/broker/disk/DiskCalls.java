package io.gokafka.broker.disk;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Counts calls of one kind into the storage, whose folder may be on another disk than the probe's files.
 *
 * <p>Threading: {@link #run} is for any thread, {@link #tick} for one.
 */
final class DiskCalls {
    private final LongAdder begun = new LongAdder();
    private final LongAdder ended = new LongAdder();
    private long endedBefore;
    private long ticksWithoutEnd;

    <T> T run(Supplier<T> call) {
        begun.increment();
        try {
            return call.get();
        } finally {
            ended.increment();
        }
    }

    /** For how many ticks calls have waited while none has ended. */
    long tick() {
        long endedNow = ended.sum();
        ticksWithoutEnd = begun.sum() > endedNow && endedNow == endedBefore ? ticksWithoutEnd + 1 : 0;
        endedBefore = endedNow;
        return ticksWithoutEnd;
    }
}
