package io.gokafka.broker.partition.read;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.EndOfTerm;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.TieredObject;
import io.gokafka.api.storage.TermStart;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.partition.state.LogView;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.tier.TieredReads;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Finds offsets in a whole partition: in tiered storage, and then in the stored log. Waits for downloads.
 *
 * <p>Threading: safe for use by several threads.
 */
final class PartitionSearch {
    private static final ListOffsets.Result NO_OFFSET = new ListOffsets.Result(-1, -1);

    private final Replica replica;
    private final LogView view;
    private final TierReader tier;
    private final OffsetSearch stored;

    PartitionSearch(Replica replica, LogView view, TierReader tier) {
        this.replica = replica;
        this.view = view;
        this.tier = tier;
        this.stored = new OffsetSearch(replica, view::localStart);
    }

    /** @param limit the offset at which the search ends */
    ListOffsets.Result find(ListOffsets.Query query, long limit, boolean isTieringOn) {
        return switch (query) {
            case ListOffsets.Query.Earliest() -> at(view.logStart());
            case ListOffsets.Query.EarliestLocal() -> stored.earliest();
            case ListOffsets.Query.Latest() -> stored.latest(limit);
            case ListOffsets.Query.LatestTiered() -> latestTiered();
            case ListOffsets.Query.EarliestPendingUpload() ->
                isTieringOn ? at(Math.max(view.tier().end(), view.logStart())) : NO_OFFSET;
            case ListOffsets.Query.AtTime(long timestamp) ->
                inBoth(limit, end -> tieredAtTime(timestamp, end).orElseGet(() -> stored.atTime(timestamp, limit)));
            case ListOffsets.Query.MaxTimestamp() -> inBoth(limit, end -> highest(stored.maxTimestamp(limit), end));
        };
    }

    EndOfTerm.Result endOfTerm(long term, Optional<Long> restoredEnd) {
        long limit = replica.highWatermark().offset();
        List<TierList.Term> terms = terms();
        return restoredEnd
                .flatMap(end ->
                        OffsetSearch.endOfForeignTerm(term, terms, Math.max(view.logStart(), Math.min(end, limit))))
                .orElseGet(() -> OffsetSearch.endOfTerm(term, terms, view.logStart(), limit));
    }

    /** The terms of the tiered batches, and then the later terms of the stored log. */
    List<TierList.Term> terms() {
        List<TermStart> own = replica.log().terms(); // first: the list has a term before the log drops the term
        List<TierList.Term> all = new ArrayList<>(view.tier().terms());
        for (TermStart each : own) {
            if (all.isEmpty() || each.term() > all.getLast().term()) {
                all.add(new TierList.Term(each.term(), each.offset()));
            }
        }
        return all;
    }

    private ListOffsets.Result at(long offset) {
        return offset < view.localStart()
                ? new ListOffsets.Result(offset, -1, view.tier().termAt(offset))
                : stored.withTermAt(offset, -1);
    }

    private ListOffsets.Result latestTiered() {
        TierList list = view.tier();
        return list.isEmpty() ? NO_OFFSET : new ListOffsets.Result(list.end() - 1, -1, list.termAt(list.end() - 1));
    }

    /**
     * Repeats the search if the local start offset moved between its tiered and local parts, since both could then have missed a record.
     */
    private ListOffsets.Result inBoth(long limit, LongFunction<ListOffsets.Result> search) {
        while (true) {
            long localStart = view.localStart();
            ListOffsets.Result found = search.apply(Math.min(limit, localStart));
            if (view.tier().isEmpty() || view.localStart() == localStart) {
                return found;
            }
        }
    }

    private Optional<ListOffsets.Result> tieredAtTime(long timestamp, long end) {
        for (long at = view.logStart(); at < end; ) {
            TieredObject object = tier.objectAt(at);
            at = object.maxRecordTimestamp() < timestamp ? object.end() : tier.firstAtTime(object, at, timestamp);
            if (at < Math.min(end, object.end())) {
                long from = at;
                try (TieredReads.Chunk chunk = tier.await(() -> tier.chunk(from, TieredReads.Need.REQUIRED))) {
                    chunk.finish(); // a search in many partitions must not fill the cache
                    Optional<ListOffsets.Result> found = inChunk(chunk, from, end, timestamp);
                    if (found.isPresent()) {
                        return found;
                    }

                    at = chunk.end();
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<ListOffsets.Result> inChunk(TieredReads.Chunk chunk, long from, long end, long timestamp) {
        for (RecordBatch batch : RecordBatches.in(chunk.batches())) {
            if (!batch.isControl()
                    && batch.nextOffset() > from
                    && batch.baseOffset() < end
                    && batch.maxTimestamp() >= timestamp) {
                Optional<ListOffsets.Result> found = OffsetSearch.inBatch(batch, timestamp, from);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /**
     * The maximum timestamp in the object list may belong to a record that is deleted or still local. In that case, a binary search finds
     * the maximum among the remaining tiered records.
     */
    private ListOffsets.Result highest(ListOffsets.Result ofStored, long end) {
        long top = view.tier().objects().stream()
                .filter(each -> each.from() < end)
                .mapToLong(TieredObject::maxRecordTimestamp)
                .max()
                .orElse(-1);
        ListOffsets.Result best = ofStored;
        long low = Math.max(0, ofStored.timestamp());
        for (long wanted = top; low <= top; wanted = low + (top - low) / 2) {
            Optional<ListOffsets.Result> found = tieredAtTime(wanted, end);
            best = found.orElse(best); // the first record at the highest timestamp that is reached
            if (found.isEmpty()) {
                top = wanted - 1;
            } else if (wanted == top) {
                break;
            } else {
                low = wanted + 1;
            }
        }
        return best;
    }
}
