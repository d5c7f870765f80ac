package io.gokafka.common.thread;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A queue in which sources take turns. A source is a path, such as a port and then an address: the ports take turns, and within the turn of
 * a port its addresses do. The items of one source keep their order.
 *
 * <p>Not thread-safe.
 */
final class FairQueue<T> {
    /** A turn is measured in time rather than items, so a source with expensive items gets no more than the others. */
    static final long TURN_NANOS = 10_000_000;

    /** Ends each path, so that a node has either items or children. */
    private static final Object END = new Object();

    /** An item, with the source that it came from. */
    record Entry<T>(List<?> source, T item) {}

    private final Node root = new Node();

    private final class Node {
        /** The first child has the turn. No child is empty. */
        final LinkedHashMap<Object, Node> children = new LinkedHashMap<>();

        final Deque<Entry<T>> entries = new ArrayDeque<>(1);
        int size;
        long spentNanos;
    }

    int size() {
        return root.size;
    }

    void add(List<?> source, T item) {
        Node node = root;
        node.size++;
        for (int depth = 0; depth <= source.size(); depth++) {
            node = node.children.computeIfAbsent(depth < source.size() ? source.get(depth) : END, _ -> new Node());
            node.size++;
        }
        node.entries.add(new Entry<>(source, item));
    }

    /** Removes the oldest item of the source that has the turn. The queue must not be empty. */
    Entry<T> takeNext() {
        return take(root, false);
    }

    /** Removes the newest item of the source with the most items. The queue must not be empty. */
    Entry<T> takeFromLongest() {
        return take(root, true);
    }

    private Entry<T> take(Node node, boolean fromLongest) {
        node.size--;
        if (node.children.isEmpty()) {
            return fromLongest ? node.entries.removeLast() : node.entries.removeFirst();
        }
        Map.Entry<Object, Node> child = fromLongest
                ? node.children.entrySet().stream()
                        .max(Comparator.comparingInt(each -> each.getValue().size))
                        .orElseThrow()
                : Objects.requireNonNull(node.children.firstEntry());
        Entry<T> entry = take(child.getValue(), fromLongest);
        if (child.getValue().size == 0) {
            node.children.remove(child.getKey());
        }
        return entry;
    }

    /** Charges a source for the time that one of its items took. A source that has used up its turn moves to the back. */
    void charge(List<?> source, long nanos) {
        Node node = root;
        for (int depth = 0; depth <= source.size(); depth++) {
            Object key = depth < source.size() ? source.get(depth) : END;
            Node child = node.children.get(key);
            if (child == null) {
                return;
            }
            child.spentNanos += nanos;
            if (child.spentNanos >= TURN_NANOS) {
                child.spentNanos = 0;
                node.children.putLast(key, child);
            }
            node = child;
        }
    }
}
