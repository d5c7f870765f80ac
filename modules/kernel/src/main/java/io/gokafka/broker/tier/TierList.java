package io.gokafka.broker.tier;

import io.gokafka.api.request.DescribeLeaders;
import io.gokafka.api.request.TieredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The objects of one partition. Immutable.
 *
 * @param changes how many changes have counted
 * @param start the log start offset. The first object may begin before this offset
 * @param localStart records below this offset are read from the objects, and may leave the disks
 * @param objects each begins where the object before ends
 * @param terms where the terms of the objects' batches begin
 * @param recoveries the recoveries whose entries may have left the disks, oldest first
 */
public record TierList(
        long changes,
        long start,
        long localStart,
        List<TieredObject> objects,
        List<Term> terms,
        List<DescribeLeaders.Recovery> recoveries) {
    /** Of a partition that was never tiered. */
    public static final TierList NONE = new TierList(0, 0, 0, List.of(), List.of(), List.of());

    /** Without an old term, a client learns a later end of that term, and so never takes the log for truncated. */
    public static final int MAX_TERMS = 1_000;

    /** A term, and the offset of its first batch. */
    public record Term(long term, long offset) {}

    /** Whether no object is listed. */
    public boolean isEmpty() {
        return objects.isEmpty();
    }

    /** The offset after the last object; 0 for an empty list. */
    public long end() {
        return isEmpty() ? 0 : objects.getLast().end();
    }

    /** The size of the listed batches. */
    public long bytes() {
        return objects.stream().mapToLong(TieredObject::bytes).sum();
    }

    /** How many objects the list needs in the store, with those of its indexes. */
    public long objectCount() {
        return objects.stream().mapToLong(each -> 1 + each.objects()).sum();
    }

    /** The object that has an offset, and the objects after that object. */
    public List<TieredObject> from(long offset) {
        return from(objects, offset);
    }

    /** The objects that end after an offset, of some objects in ascending order. */
    public static List<TieredObject> from(List<TieredObject> ascending, long offset) {
        int low = 0;
        int high = ascending.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (ascending.get(middle).end() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return ascending.subList(low, ascending.size());
    }

    /** The term of the batch at or before an offset; -1 when the list has forgotten that term. */
    public long termAt(long offset) {
        return terms.reversed().stream()
                .filter(each -> each.offset() <= offset)
                .findFirst()
                .map(Term::term)
                .orElse(-1L);
    }

    /** The list without the objects below a log start offset. */
    public TierList startingAt(long offset) {
        long first = Math.max(start, offset);
        List<TieredObject> live = List.copyOf(from(first));
        long firstTerm = termAt(first);
        return new TierList(
                changes,
                first,
                localStart,
                live,
                live.isEmpty()
                        ? List.of()
                        : terms.stream()
                                .filter(each -> each.term() >= firstTerm)
                                .toList(),
                recoveries.stream().filter(each -> each.offset() >= first).toList());
    }

    /** The list after a change. A change that was decided from another state of the list does not count. */
    public TierList after(TierChange change) {
        if (change.number() != changes) {
            return this;
        }
        long next = changes + 1;
        TierList changed = switch (change) {
            case TierChange.Append append -> appended(append);
            case TierChange.Replace(long _, List<TieredObject> others) ->
                new TierList(next, start, localStart, replaced(others), terms, recoveries);
            case TierChange.MoveLocalStart(long _, long offset, List<DescribeLeaders.Recovery> more) ->
                new TierList(next, start, Math.max(localStart, Math.min(offset, end())), objects, terms, with(more));
            case TierChange.Clear _ ->
                new TierList(next, Math.max(start, localStart), localStart, List.of(), List.of(), recoveries);
        };
        return changed.startingAt(start);
    }

    /** An object that does not continue the list begins at the leader's log start offset. */
    private TierList appended(TierChange.Append change) {
        TieredObject object = change.object();
        boolean continues = !isEmpty() && object.from() == end();
        List<Term> all = new ArrayList<>(continues ? terms : List.of());
        for (Term each : change.terms()) {
            if (all.isEmpty() || each.term() > all.getLast().term()) {
                all.add(each);
            }
        }
        return new TierList(
                changes + 1,
                continues ? start : Math.max(start, object.from()),
                localStart,
                continues ? Stream.concat(objects.stream(), Stream.of(object)).toList() : List.of(object),
                all.subList(Math.max(0, all.size() - MAX_TERMS), all.size()),
                recoveries);
    }

    private List<DescribeLeaders.Recovery> with(List<DescribeLeaders.Recovery> more) {
        List<DescribeLeaders.Recovery> all =
                Stream.concat(recoveries.stream(), more.stream()).distinct().toList();
        return all.subList(Math.max(0, all.size() - MAX_TERMS), all.size());
    }

    private List<TieredObject> replaced(List<TieredObject> others) {
        List<TieredObject> all = new ArrayList<>(objects.subList(
                0, objects.size() - from(others.getFirst().from()).size()));
        all.addAll(others);
        all.addAll(from(others.getLast().end()));
        return all;
    }

    /** The later of two states of one list. */
    public static TierList later(TierList one, TierList other) {
        return other.changes > one.changes || (other.changes == one.changes && other.start >= one.start) ? other : one;
    }
}
