package io.gokafka.broker.feature.contract;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;

/**
 * Keeps the most important of any number of items within a memory budget. Thread-safe.
 *
 * @param <T> the item type
 */
public final class Shortlist<T> {
    /**
     * The items that fit.
     *
     * @param items most important first
     * @param omitted the number of items that did not fit
     * @param isPartial whether some items were never offered because their source did not respond
     */
    public record Selection<T>(List<T> items, int omitted, boolean isPartial) {
        /** A selection for which all items were offered. */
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
     * Creates an empty list.
     *
     * @param size an item's size in bytes
     * @param order sorts the most important item first
     */
    public Shortlist(long maxBytes, ToLongFunction<T> size, Comparator<T> order) {
        this.maxBytes = maxBytes;
        this.size = size;
        this.order = order;
        kept = new PriorityQueue<>(order.reversed());
    }

    /** Adds an item, and drops the least important ones until the rest fit. An item larger than the whole budget displaces nothing. */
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
