package io.gokafka.broker.tier;

import io.gokafka.api.request.TieredObject;
import io.gokafka.common.request.DescribeLeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tiered objects of one partition. Immutable.
 *
 * @param changes the number of changes applied so far
 * @param start the log start offset. The first object may start before it
 * @param localStart records below this offset are read from the objects, and may be removed from local disks
 * @param objects the objects, each of which starts where the previous one ends
 * @param terms where each term of the objects' batches starts
 * @param recoveries the recoveries whose entries may have been removed from local disks, oldest first
 */
public record TierList(
        long changes,
        long start,
        long localStart,
        List<TieredObject> objects,
        List<Term> terms,
        List<DescribeLeaders.Recovery> recoveries) {
    /** The list of a partition that was never tiered. */
    public static final TierList NONE = new TierList(0, 0, 0, List.of(), List.of(), List.of());

    /** If an old term is dropped, a client gets a later end offset for it, and so never mistakes the log for truncated. */
    public static final int MAX_TERMS = 1_000;

    /** A term, and the offset of its first batch. */
    public record Term(long term, long offset) {}

    /** Whether no object is listed. */
    public boolean isEmpty() {
        return objects.isEmpty();
    }

    /** The offset after the last object, or 0 for an empty list. */
    public long end() {
        return isEmpty() ? 0 : objects.getLast().end();
    }

    /** The size of the listed batches. */
    public long bytes() {
        return objects.stream().mapToLong(TieredObject::bytes).sum();
    }

    /** The number of objects that the list needs in the store, including those that its indexes refer to. */
    public long objectCount() {
        return objects.stream().mapToLong(each -> 1 + each.objects()).sum();
    }

    /** The object that contains an offset, and all later ones. */
    public List<TieredObject> from(long offset) {
        return from(objects, offset);
    }

    /** The objects in an ascending list that end after an offset. */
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

    /** The term of the batch at or before an offset, or -1 if the list no longer has that term. */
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

    /** Returns the list after a change. A change that was based on a different state of the list is ignored. */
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

    /** An object that is not contiguous with the list starts at the leader's log start offset. */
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

    /** The newer of two states of the same list. */
    public static TierList later(TierList one, TierList other) {
        return other.changes > one.changes || (other.changes == one.changes && other.start >= one.start) ? other : one;
    }
}
