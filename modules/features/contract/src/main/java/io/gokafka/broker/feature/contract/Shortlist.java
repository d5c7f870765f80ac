package io.gokafka.broker.feature.contract;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;

/**
 * Keeps the most important of any number of items within a budget of memory.
 *
 * <p>Threading: safe for use by several threads.
 *
 * @param <T> an item
 */
public final class Shortlist<T> {
    /**
     * A selection.
     *
     * @param items the most important item first
     * @param omitted how many further items there are
     * @param isPartial whether some items were never offered, because their source has not answered
     */
    public record Selection<T>(List<T> items, int omitted, boolean isPartial) {
        /** A selection from all items. */
        public Selection(List<T> items, int omitted) {
            this(items, omitted, false);
        }
    }

    private final long maxBytes;
    private final ToLongFunction<T> size;
    private final Comparator<T> order;
    private final PriorityQueue<T> kept;
    private long bytes;
    private int omitted;

    /**
     * Makes an empty list.
     *
     * @param size the bytes that an item counts for
     * @param order puts the most important item first
     */
    public Shortlist(long maxBytes, ToLongFunction<T> size, Comparator<T> order) {
        this.maxBytes = maxBytes;
        this.size = size;
        this.order = order;
        kept = new PriorityQueue<>(order.reversed());
    }

    /** Adds an item, and drops the least important items until the rest fits. An item that exceeds the whole budget displaces nothing. */
    public synchronized void offer(T item) {
        long needed = size.applyAsLong(item);
        if (needed > maxBytes || (needed > maxBytes - bytes && order.compare(item, kept.element()) >= 0)) {
            omitted++;
            return;
        }
        kept.add(item);
        bytes += needed;
        while (bytes > maxBytes) {
            bytes -= size.applyAsLong(kept.remove());
            omitted++;
        }
    }

    /** The selection from the items so far. */
    public synchronized Selection<T> selection() {
        return new Selection<>(kept.stream().sorted(order).toList(), omitted);
    }
}
