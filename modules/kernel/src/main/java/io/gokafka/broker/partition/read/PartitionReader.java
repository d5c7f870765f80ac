package io.gokafka.broker.partition.read;

import io.gokafka.api.record.Hole;
import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.api.request.EndOfTerm;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.NotIndexedException;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.broker.partition.replica.LeadershipProof;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.partition.state.LogView;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.tier.TieredReads;
import io.gokafka.common.storage.PlacedSlice;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * Reads one partition between its log start offset and its high watermark, excluding records that the topic's delay still holds back.
 *
 * <p>Records below the local start offset come from tiered storage. Reading them starts a download and fails with {@code OVERLOADED} until
 * it completes, or with {@code STORAGE_ERROR} if it fails. Neither error stops the replica.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class PartitionReader {
    /** How long a fetch waits for a download from tiered storage. */
    public static final Duration LOAD_TIMEOUT = Duration.ofSeconds(3);

    /** Whether a read from tiered storage would find its records in memory. */
    public enum Download {
        /** A read returns records. */
        DONE,
        /** The records are not in memory. The end of a download wakes the partition's watchers. */
        RUNNING,
        /** The download failed and will be retried. A read reports the cause. */
        FAILED
    }

    /** The largest size of an entry that takes no offsets. */
    private static final long LARGEST_OWN_ENTRY = 64 << 10;

    /** A {@code READ_COMMITTED} read covers at most this many abort markers, so that the list of aborted transactions stays small. */
    public static final int MAX_ABORTED_PER_READ = 2000;

    private final Replica replica;
    private final LogView view;
    private final TierReader tier;
    private final PartitionSearch search;
    private final InstantSource clock;
    private final NextRecord nextRecord;
    private final DeliveryDelay delay;
    private volatile boolean isTieringOn;
    private volatile long skippedBelow;

    /** Reads a replica without transactions, whose log start offset is that of its stored log. */
    public PartitionReader(Replica replica) {
        this(replica, LogView.of(replica), InstantSource.system());
    }

    PartitionReader(Replica replica, LogView view, InstantSource clock) {
        this(replica, view, clock, new TierReader(replica, view, TieredReads.NONE, 0));
    }

    public PartitionReader(Replica replica, LogView view, InstantSource clock, TierReader tier) {
        this.tier = tier;
        this.replica = replica;
        this.view = view;
        this.search = new PartitionSearch(replica, view, tier);
        this.clock = clock;
        this.nextRecord = new NextRecord(replica.log(), view::compactedTo);
        this.delay = new DeliveryDelay(replica, view::localStart, clock);
    }

    /** Sets the topic's {@code delivery.delay.ms}; 0 for no delay. */
    public void delayBy(long millis) {
        delay.set(millis);
    }

    /** Sets the topic's {@code remote.storage.enable}. */
    public void setTiering(boolean isOn) {
        isTieringOn = isOn;
    }

    /** Accepts positions up to this offset even while the log is shorter, because its next record will not be below it. */
    public void skipBelow(long offset) {
        skippedBelow = offset;
    }

    public TierReader tier() {
        return tier;
    }

    public List<TierList.Term> terms() {
        return search.terms();
    }

    /**
     * How long a reader may sleep before {@link #end} moves without a commit, in nanoseconds. It is {@code Long.MAX_VALUE} when the delay holds
     * no record back. Call this method before {@code end}, so that no record becomes due unnoticed between the two calls.
     */
    public long nanosUntilDue() {
        return delay.nanosUntilDue();
    }

    /** The offset after the last committed entry. */
    public long highWatermark() {
        return replica.highWatermark().offset();
    }

    /** The offset up to which all transactions have ended, at most the high watermark. */
    public long lastStableOffset() {
        return view.stableOffset(highWatermark());
    }

    /** The offset up to which a reader may read: the high watermark, the last stable offset, or the first record that is not due. */
    public long end(Isolation isolation) {
        return end(isolation, delay::within);
    }

    private long end(Isolation isolation, LongUnaryOperator due) {
        return switch (isolation) {
            case READ_UNCOMMITTED -> due.applyAsLong(highWatermark());
            case READ_COMMITTED -> due.applyAsLong(lastStableOffset());
            case READ_DELAYED -> highWatermark();
        };
    }

    /** The first offset that clients can read. */
    public long logStartOffset() {
        return view.logStart();
    }

    /** The committed log start offset. {@link #logStartOffset} may be higher if this replica has already freed more. */
    public long committedLogStart() {
        return view.committedLogStart();
    }

    /** Whether a read from an offset goes to tiered storage; cheap. */
    public boolean isTiered(long offset) {
        return !view.tier().isEmpty() && offset < view.localStart() && offset >= view.logStart();
    }

    /** Begins the download for a read from a {@linkplain #isTiered tiered} offset, as far as {@code need} allows. Does not wait. */
    public Download download(long offset, Isolation isolation, TieredReads.Need need) {
        try {
            TierReader.Read read = tier.read(offset, end(isolation), 1, need);
            if (read instanceof TierReader.Batches(TieredSlice slice)) {
                slice.close();
            }
            return read instanceof TierReader.Loading ? Download.RUNNING : Download.DONE;
        } catch (RequestException e) {
            return Download.FAILED;
        }
    }

    /**
     * The maximum timestamp of the batch at a {@linkplain #isTiered tiered} offset, or of its whole object until the batch has been
     * downloaded. Does not block.
     */
    public long timestampNear(long offset) {
        return tier.timestampNear(offset);
    }

    /** A count that grows by at least the bytes of each commit; cheap. */
    public long committedBytes() {
        return view.committedBytes();
    }

    /**
     * Finds committed batches. The slice verifies them before it hands out any byte, because not every client does; if they are corrupt,
     * it stops this replica and throws. The read begins at the next batch with records. If there is none, the last batch is returned, so that a client can advance.
     *
     * @throws RequestException {@code OFFSET_OUT_OF_RANGE} when the offset is below the start, or beyond the end of a proven leader;
     *     {@code NO_LEADER} when the leader cannot prove its leadership, when corrupt batches stop this replica, or when the storage has
     *     not indexed the batches yet
     */
    public LogSlice read(long offset, int maxBytes) {
        return read(offset, maxBytes, Isolation.READ_UNCOMMITTED);
    }

    /** Like {@link #read(long, int)}, up to the {@link #end} of an isolation level. */
    public LogSlice read(long offset, int maxBytes, Isolation isolation) {
        checkRange(offset);
        long limit = end(isolation);
        return isTiered(offset)
                ? readTiered(limit, offset, maxBytes, isolation)
                : readBelow(limit, offset, maxBytes, isolation);
    }

    private LogSlice readTiered(long limit, long offset, int maxBytes, Isolation isolation) {
        return switch (tier.read(offset, limit, maxBytes, TieredReads.Need.REQUIRED)) {
            case TierReader.Loading() -> throw TierReader.stillLoading();
            case TierReader.Batches(TieredSlice slice) -> {
                tier.delivered(slice);
                yield slice;
            }
            // The objects have no more records, so continue in the local log.
            case TierReader.Gap(long end)
            when end < limit || offset >= limit -> readBelow(limit, end, maxBytes, isolation);
            // There is no record below the limit. An empty batch lets the client advance.
            case TierReader.Gap _ ->
                LogSlice.of(Hole.of(
                                1,
                                offset,
                                Math.min(limit - offset, Hole.MAX),
                                Math.max(0, view.tier().termAt(offset)))
                        .buffer());
        };
    }

    /** Like {@link #find}, but waits up to {@link #LOAD_TIMEOUT} for a download from tiered storage. */
    public StoredBatches awaitAndFind(long offset, int maxBytes, Isolation isolation) {
        if (isTiered(offset)) {
            var _ = tier.await(
                    LOAD_TIMEOUT,
                    () -> Optional.of(download(offset, isolation, TieredReads.Need.REQUIRED))
                            .filter(state -> state != Download.RUNNING));
        }
        return find(offset, maxBytes, isolation);
    }

    /** Reads batches that the broker itself will inspect. {@code HostedPartition.fetch} is for batches that only pass through to a consumer. */
    public StoredBatches find(long offset, int maxBytes, Isolation isolation) {
        LogSlice slice = read(offset, maxBytes, isolation);
        return new StoredBatches(
                slice, () -> isolation == Isolation.READ_COMMITTED ? aborted(offset, slice) : List.of());
    }

    private LogSlice readBelow(long limit, long offset, int maxBytes, Isolation isolation) {
        if (offset >= limit) {
            return LogSlice.EMPTY; // a replica may know a lower high watermark than another that the client read from
        }
        long compactedAway = view.compactedAwayBelow();
        return undamaged(() -> {
            try {
                long from = Math.min(nextRecord.from(offset, limit), limit - 1);
                long to = isolation == Isolation.READ_COMMITTED
                        ? Math.min(limit, view.abortMarkerFrom(from, MAX_ABORTED_PER_READ))
                        : limit;
                PartitionLog log = replica.log();
                return PlacedSlice.of(() -> log.entryAtOffset(from), () -> log.read(from, to, maxBytes))
                        .<LogSlice>map(read -> new VerifiedSlice(log, read, clock, this::stop, offset, compactedAway))
                        .orElse(LogSlice.EMPTY);
            } catch (OffsetOutOfRangeException e) {
                throw isTiered(offset) ? movedToTier() : outOfRange(offset);
            }
        });
    }

    /**
     * The aborted transactions that may have records in a slice that was read from an offset on. The records are not copied.
     *
     * @throws RequestException {@code OFFSET_OUT_OF_RANGE} when the records and their aborted transactions were deleted meanwhile; {@code NO_LEADER},
     *     which clients retry, when the records were compacted meanwhile
     */
    public List<AbortedTransaction> aborted(long offset, LogSlice records) {
        if (records.size() == 0) {
            return List.of();
        }
        if (records instanceof TieredSlice tiered) {
            return tiered.aborted();
        }
        List<AbortedTransaction> aborted =
                view.hasAbortedFrom(offset) ? undamaged(() -> view.aborted(new SliceHeaders(records))) : List.of();
        if (offset < logStartOffset()) {
            throw outOfRange(offset);
        }
        if (records instanceof VerifiedSlice read && read.from() < view.tier().localStart()) {
            throw movedToTier(); // the table has forgotten the aborted transactions below that offset
        }
        if (records instanceof VerifiedSlice read
                && view.compactedAwayBelow() > Math.max(offset, read.compactedAwayBelow())) {
            // The records may be from before a compaction whose aborted transactions are forgotten by now.
            throw new RequestException(ErrorCode.NO_LEADER, "the records were compacted during the read; try again");
        }
        return aborted;
    }

    /** Whether there is a readable record at or after an offset. */
    public boolean hasRecordFrom(long offset, Isolation isolation) {
        long limit = end(isolation);
        return undamaged(() -> {
            try {
                return offset < limit && nextRecord.from(offset, limit) < limit;
            } catch (OffsetOutOfRangeException e) {
                return true; // deleted meanwhile: the next read says so
            }
        });
    }

    /**
     * Confirms leadership before rejecting an offset beyond the end. A deposed leader's stale end would make the client reset its offset.
     */
    private void checkRange(long offset) {
        if (offset < logStartOffset()) {
            throw outOfRange(offset);
        }
        if (isBeyondEnd(offset) && replica.isLeader()) {
            LeadershipProof.await(replica);
            if (isBeyondEnd(offset)) {
                throw outOfRange(offset);
            }
        }
    }

    /** Whether a read from an offset is likely to fail with {@code OFFSET_OUT_OF_RANGE}. Does not wait for a proof of leadership. */
    public boolean seemsOutOfRange(long offset) {
        return offset < logStartOffset() || (isBeyondEnd(offset) && replica.isLeader());
    }

    private boolean isBeyondEnd(long offset) {
        return offset > Math.max(skippedBelow, replica.log().bounds().endOffset());
    }

    /** Runs a read. Corruption stops the replica, so that the log can be repaired and clients look for another leader. */
    private <T> T undamaged(Supplier<T> read) {
        try {
            return read.get();
        } catch (CorruptLogException e) {
            throw stop(e);
        } catch (NotIndexedException e) {
            throw new RequestException(ErrorCode.NO_LEADER, String.valueOf(e.getMessage()));
        }
    }

    private RequestException stop(CorruptLogException damage) {
        replica.fail(damage);
        return new RequestException(
                ErrorCode.NO_LEADER, "this replica's log is corrupt, so another replica must become leader; try again");
    }

    /**
     * Whether a read stopped early, so that waiting would not make it return more. A read stops before an entry that takes no offsets, such
     * as the start of a term, a membership change or a record deletion.
     *
     * @param end the high watermark before that read
     * @param read the number of bytes that the read returned, out of {@code maxBytes}
     */
    public boolean hasMoreThan(long offset, long end, int read, int maxBytes) {
        return undamaged(() -> isMoreThan(offset, end, read, maxBytes));
    }

    private boolean isMoreThan(long offset, long end, int read, int maxBytes) {
        if (offset >= end) {
            return false; // the read's records were committed after `end` was taken
        }
        PartitionLog log = replica.log();
        try {
            Optional<EntryPosition> first = log.entryAtOffset(Math.min(nextRecord.from(offset, end), end - 1));
            Optional<EntryPosition> last = log.entryAtOffset(end - 1);
            if (first.isEmpty() || last.isEmpty()) {
                return true; // deleted meanwhile: the next read says so
            }
            int enough = (int) Math.min(maxBytes, read + LARGEST_OWN_ENTRY);
            try (LogSlice all = log.readEntries(first.get().index(), last.get().index(), enough)) {
                return all.size() > read;
            }
        } catch (OffsetOutOfRangeException | NotIndexedException e) {
            return true;
        }
    }

    /**
     * Finds an offset. Except for the earliest offset, the replica first proves its leadership, so the search covers all earlier commits.
     *
     * @throws RequestException {@code NO_LEADER} when a leader cannot prove that it leads
     */
    public ListOffsets.Result offset(ListOffsets.Query query) {
        return offset(query, Isolation.READ_UNCOMMITTED);
    }

    /** Like {@link #offset(ListOffsets.Query)}, up to the {@link #end} of an isolation level. */
    public ListOffsets.Result offset(ListOffsets.Query query, Isolation isolation) {
        if (query instanceof ListOffsets.Query.Earliest) { // every replica learns the log start in time
            return undamaged(() -> search.find(query, end(isolation), isTieringOn));
        }
        LeadershipProof.await(replica);
        long end = end(isolation, delay::exactlyWithin);
        return undamaged(() -> search.find(query, end, isTieringOn));
    }

    /**
     * Finds where the records of a term end. Proves the leadership first, so that no client wrongly concludes that the log was truncated.
     *
     * @param restoredEnd the end of the backup from which the partition was restored
     */
    public EndOfTerm.Result endOfTerm(long term, Optional<Long> restoredEnd) {
        LeadershipProof.await(replica);
        return undamaged(() -> search.endOfTerm(term, restoredEnd));
    }

    private static RequestException movedToTier() {
        return new RequestException(
                ErrorCode.OVERLOADED, "the records moved to tiered storage during the read; try again");
    }

    private RequestException outOfRange(long offset) {
        return new RequestException(
                ErrorCode.OFFSET_OUT_OF_RANGE,
                "offset " + offset + " is out of range: the partition has offsets " + logStartOffset() + " to "
                        + replica.log().bounds().endOffset());
    }
}
