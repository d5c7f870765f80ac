package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ShareState;
import io.gokafka.broker.feature.share.OffsetRanges.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The locked records of one {@link SharePartition}. Times are monotonic nanoseconds. Not thread-safe. */
final class RecordLocks {
    /**
     * A record's deliveries so far.
     *
     * @param companions how many records were in its first delivery; later deliveries have a fraction of that
     * @param generation see {@link ShareState.Range#generation}
     */
    record History(int count, long companions, int generation) {
        /** The same history, with any receipt made invalid. */
        History voided() {
            return generation == 0 ? this : new History(count, companions, generation + 1);
        }
    }

    /**
     * A lock.
     *
     * @param since when it was taken or last renewed by its holder
     */
    record Lock(Holder holder, History history, long since, long deadline) {
        Lock until(long newDeadline) {
            return new Lock(holder, history, since, newDeadline);
        }

        boolean isHeldBy(int generation) {
            return holder instanceof Holder.ByReceipt && history.generation == generation;
        }

        boolean isOverdue(long nanos) {
            return nanos - deadline >= 0;
        }
    }

    private final OffsetRanges<Lock> locks = new OffsetRanges<>();
    private long count;
    private long heldByMembers;

    /** No lock is overdue before this. Meaningless while there are no locks. */
    private long firstDeadline;

    /** The number of locked records. */
    long count() {
        return count;
    }

    /** The number of records that sessions hold. Unlike receipts, they cannot be acknowledged to another leader. */
    long heldByMembers() {
        return heldByMembers;
    }

    int ranges() {
        return locks.size();
    }

    List<Span<Lock>> within(long first, long last) {
        return locks.within(first, last);
    }

    List<Span<Lock>> of(String member) {
        return locks.all().stream()
                .filter(span -> span.value().holder.is(member))
                .toList();
    }

    /** How many records each member holds. */
    Map<String, Long> countByMember() {
        Map<String, Long> counts = new HashMap<>();
        for (Span<Lock> span : locks.all()) {
            if (span.value().holder instanceof Holder.Member member) {
                counts.merge(member.id(), span.size(), Long::sum);
            }
        }
        return counts;
    }

    /** Adds or replaces locks. */
    void put(long first, long last, Lock lock) {
        remove(first, last);
        if (locks.isEmpty() || lock.deadline - firstDeadline < 0) {
            firstDeadline = lock.deadline;
        }
        locks.put(first, last, lock);
        add(lock, last - first + 1);
    }

    /** Moves the deadline of a receipt's lock. Returns false if the receipt does not hold the offset. */
    boolean restart(long offset, int generation, long deadline) {
        List<Span<Lock>> held = within(offset, offset).stream()
                .filter(span -> span.value().isHeldBy(generation))
                .toList();
        held.forEach(span -> put(offset, offset, span.value().until(deadline)));
        return !held.isEmpty();
    }

    void remove(long first, long last) {
        locks.remove(first, last).forEach(span -> add(span.value(), -span.size()));
    }

    private void add(Lock lock, long records) {
        count += records;
        heldByMembers += lock.holder instanceof Holder.Member ? records : 0;
    }

    /** The locks whose deadlines have passed. Cheap while there are none. */
    List<Span<Lock>> overdue(long nanos) {
        if (locks.isEmpty() || nanos - firstDeadline < 0) {
            return List.of();
        }
        firstDeadline = nanos
                + locks.all().stream()
                        .mapToLong(span -> span.value().deadline - nanos)
                        .min()
                        .orElse(0);
        return locks.all().stream()
                .filter(span -> span.value().isOverdue(nanos))
                .toList();
    }
}
