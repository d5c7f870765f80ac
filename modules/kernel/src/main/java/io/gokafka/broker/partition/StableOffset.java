package io.gokafka.broker.partition;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The last stable offset, below which all transactions have ended (KIP-98). A transaction ends only when its marker is committed, because an
 * uncommitted marker may be truncated.
 *
 * <p>Threading: {@link #within} for any thread, the rest for one at a time.
 */
final class StableOffset {
    /** A marker at {@code index} that is not known to be committed. Its transaction began at {@code firstOffset}. */
    private record Ending(long index, long firstOffset) {}

    /** Sorted by index and by first offset: a marker is dropped when a later marker ends a transaction that began earlier. */
    private final Deque<Ending> endings = new ArrayDeque<>();

    private volatile long firstUnstable = TransactionTable.NONE;

    /**
     * The last stable offset.
     *
     * @param highWatermark read before this call, so that all commits up to it are noted here
     */
    long within(long highWatermark) {
        return Math.min(highWatermark, firstUnstable);
    }

    /** Whether a transaction has not ended. */
    boolean isHeldBack() {
        return firstUnstable != TransactionTable.NONE;
    }

    /** A marker was appended. {@link #update} has to follow. */
    void ending(long index, long firstOffset) {
        while (!endings.isEmpty() && endings.getLast().firstOffset() >= firstOffset) {
            endings.removeLast();
        }
        endings.addLast(new Ending(index, firstOffset));
    }

    /** Entries up to an index are committed; returns whether that has ended a transaction. {@link #update} has to follow then. */
    boolean committed(long index) {
        boolean ended = false;
        while (!endings.isEmpty() && endings.getFirst().index() <= index) {
            endings.removeFirst();
            ended = true;
        }
        return ended;
    }

    /** Forgets the uncommitted markers, which may have been truncated. The markers that remain in the log are noted again. */
    void forgetPending() {
        endings.clear();
    }

    /** Recomputes the offset. {@code firstOpen} is the first offset of the oldest transaction without a marker, or {@link TransactionTable#NONE}. */
    void update(long firstOpen) {
        firstUnstable = endings.isEmpty()
                ? firstOpen
                : Math.min(firstOpen, endings.getFirst().firstOffset());
    }
}
