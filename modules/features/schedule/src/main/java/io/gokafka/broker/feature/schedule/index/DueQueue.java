package io.gokafka.broker.feature.schedule.index;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/** Pending records in delivery order: a binary heap that can remove any record. A record is in at most one queue. One thread at a time. */
final class DueQueue {
    private final ArrayList<PendingRecord> heap = new ArrayList<>();
    private int largestSize;

    int size() {
        return heap.size();
    }

    /** {@code Long.MAX_VALUE} for an empty queue. */
    long earliestDue() {
        return heap.isEmpty() ? Long.MAX_VALUE : heap.getFirst().due();
    }

    boolean contains(PendingRecord record) {
        return record.position < heap.size() && heap.get(record.position).equals(record);
    }

    void add(PendingRecord record) {
        heap.add(record);
        largestSize = Math.max(largestSize, heap.size());
        moveUp(record, heap.size() - 1);
    }

    /** Returns whether the queue had the record. */
    boolean remove(PendingRecord record) {
        if (!contains(record)) {
            return false;
        }
        PendingRecord last = heap.removeLast();
        if (!last.equals(record)) {
            moveUp(last, moveGapDown(record.position));
        }
        if (heap.size() < largestSize / 2) {
            heap.trimToSize();
            largestSize = heap.size();
        }
        return true;
    }

    void moveAllTo(DueQueue other) {
        heap.forEach(other::add);
        heap.clear();
        heap.trimToSize();
    }

    /** All records, in no order. The view changes with the queue. */
    List<PendingRecord> unordered() {
        return Collections.unmodifiableList(heap);
    }

    /** Visits the records in order until the visitor returns false. The cost depends only on the number of visits. */
    void visitWhile(Predicate<PendingRecord> visitor) {
        PriorityQueue<PendingRecord> candidates = new PriorityQueue<>(PendingRecord.ORDER);
        heap.stream().limit(1).forEach(candidates::add);
        for (PendingRecord next = candidates.poll(); next != null && visitor.test(next); next = candidates.poll()) {
            int left = 2 * next.position + 1;
            for (int child = left; child <= left + 1 && child < heap.size(); child++) {
                candidates.add(heap.get(child));
            }
        }
    }

    /** Fills a gap with the earlier child, level by level. Returns the leaf that is left empty. */
    private int moveGapDown(int from) {
        int gap = from;
        while (2 * gap + 1 < heap.size()) {
            int child = 2 * gap + 1;
            if (child + 1 < heap.size() && isEarlier(heap.get(child + 1), heap.get(child))) {
                child++;
            }
            put(heap.get(child), gap);
            gap = child;
        }
        return gap;
    }

    private void moveUp(PendingRecord record, int from) {
        int gap = from;
        while (gap > 0 && isEarlier(record, heap.get((gap - 1) / 2))) {
            put(heap.get((gap - 1) / 2), gap);
            gap = (gap - 1) / 2;
        }
        put(record, gap);
    }

    private static boolean isEarlier(PendingRecord one, PendingRecord other) {
        return PendingRecord.ORDER.compare(one, other) < 0;
    }

    private void put(PendingRecord record, int position) {
        heap.set(position, record);
        record.position = position;
    }
}
