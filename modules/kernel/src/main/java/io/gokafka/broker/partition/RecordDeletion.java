package io.gokafka.broker.partition;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.LogStart;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.partition.replica.Background;
import io.gokafka.broker.partition.replica.Deadlines;
import io.gokafka.broker.partition.replica.LeadershipProof;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.partition.state.StateTracker;
import io.gokafka.broker.partition.write.PartitionServices;
import io.gokafka.broker.partition.write.RetentionHolds;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicConfig.Retention;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Deletes a partition's oldest records. The leader proposes a new log start offset, and every replica applies it after the commit
 * ({@link StateTracker}).
 *
 * <p>Threading: safe for use by several threads.
 */
final class RecordDeletion {
    private static final System.Logger LOG = System.getLogger(RecordDeletion.class.getName());

    /** The timeout of a deletion triggered by retention, after which it is retried. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Replica replica;
    private final StateTracker tracker;
    private final BrokerClock clock;
    private final Background background;
    private final SegmentTimes times = new SegmentTimes();

    /** The highest log start offset that this replica has requested as leader, committed or not. Never decreases. */
    private final AtomicLong deletableBelow = new AtomicLong();

    private volatile CompletableFuture<Long> underway = CompletableFuture.completedFuture(0L);

    RecordDeletion(Replica replica, StateTracker tracker, PartitionServices services) {
        this.replica = replica;
        this.tracker = tracker;
        this.clock = services.clock();
        this.background = services.background();
    }

    /**
     * Deletes the records below an offset, and completes with the new log start offset. The future fails with {@link ConsensusException}, or with
     * {@link RequestException}: on a timeout, or as {@code OFFSET_OUT_OF_RANGE} for an offset beyond the high watermark.
     *
     * @param offset up to the high watermark, or {@link DeleteRecords#HIGH_WATERMARK}; below the start nothing happens
     */
    CompletableFuture<Long> deleteBelow(long offset, Duration timeout) {
        if (!(replica.role() instanceof Role.Leader leader)) {
            return CompletableFuture.failedFuture(
                    new ConsensusException.NotLeader(replica.role().leader()));
        }
        long highWatermark = replica.highWatermark().offset();
        long newStart = offset == DeleteRecords.HIGH_WATERMARK ? highWatermark : offset;
        CompletableFuture<Long> done = newStart > highWatermark
                ? LeadershipProof.of(replica).thenCompose(proof -> start(newStart, leader.term()))
                : start(newStart, leader.term());
        return Deadlines.indeterminateAfter(done, timeout, background);
    }

    private CompletableFuture<Long> start(long newStart, long term) {
        long highWatermark = replica.highWatermark().offset();
        if (newStart < 0 || newStart > highWatermark) {
            return CompletableFuture.failedFuture(new RequestException(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "cannot delete records up to offset " + newStart + ": the partition has offsets "
                            + tracker.logStart() + " to " + highWatermark));
        }
        if (newStart <= tracker.logStart()) {
            return CompletableFuture.completedFuture(tracker.logStart());
        }
        deletableBelow.accumulateAndGet(newStart, Math::max);
        return replica.propose(new LogStart(newStart).toBatch(clock.millis()), term)
                .committed()
                .thenApply(entry -> Math.max(newStart, tracker.logStart()));
    }

    /** See {@link Partition#deletableBelow}. */
    long deletableBelow() {
        return Math.max(deletableBelow.get(), tracker.logStart());
    }

    /** Scans a segment up to its first entry with records. The scan is short, because compaction merges adjacent entries without records. */
    private boolean hasRecords(LogSegment segment) {
        if (TierSegments.isObject(segment)) {
            return segment.sizeInBytes() > 0;
        }
        Optional<EntryPosition> entry = replica.log().entryAtOffset(segment.baseOffset());
        while (entry.isPresent() && entry.get().baseOffset() < segment.nextOffset()) {
            if (entry.get().hasRecords()) {
                return true;
            }
            entry = replica.log().entryAtIndex(entry.get().nextIndex());
        }
        return false;
    }

    /** The local start offset that local retention allows. Never above {@code limit} or {@code due}, the first delayed offset. */
    long localStart(TopicConfig topic, long due, long limit) {
        long now = clock.reachedMillis();
        List<LogSegment> segments = RetentionRules.withDueBytes(replica.log().segments(), due, topic.timestamps(), now);
        return RetentionRules.start(
                times.corrected(segments, replica.log(), clock.millis()),
                Math.min(due, limit),
                topic.effectiveLocalRetention(now),
                this::hasRecords,
                now);
    }

    /**
     * What the topic's retention demands now.
     *
     * @param limit no record from this offset on is deleted; at most the high watermark
     * @param isFull whether the topic rejects records for lack of room
     * @param hold see {@link RetentionHolds#maxAgeMillis}
     */
    Expiry expiry(TopicConfig topic, long limit, boolean isFull, OptionalLong hold) {
        long now = clock.reachedMillis();
        List<LogSegment> segments = RetentionRules.withDueBytes(
                TierSegments.all(tracker.tier(), replica.log().segments()), limit, topic.timestamps(), now);
        Retention usual = topic.effectiveRetention(now);
        Retention limits = hold.isPresent() ? usual.whileHeld(hold.getAsLong()) : usual;
        long expired = startUnder(usual, segments, limit, isFull, now);
        long forced = hold.isPresent() ? startUnder(limits, segments, limit, isFull, now) : expired;
        return new Expiry(segments, limits, now, expired, forced);
    }

    private long startUnder(Retention retention, List<LogSegment> segments, long limit, boolean isFull, long now) {
        long start = RetentionRules.start(segments, limit, retention, this::hasRecords, now);
        if (!isFull) {
            return start;
        }
        PartialRetention partial = new PartialRetention(replica.log(), retention, now);
        return Math.min(limit, partial.start(segments, Math.max(tracker.logStart(), start)));
    }

    /**
     * On the leader, proposes the deletion that retention demands. Does not wait for the commit.
     *
     * @param heldFrom a hold keeps the records from this offset on
     */
    synchronized void enforce(Expiry expiry, long heldFrom) {
        if (!replica.isLeader()) {
            return;
        }
        long start = tracker.logStart();
        long newStart = Math.max(expiry.forcedBelow(), Math.min(expiry.expiredBelow(), heldFrom));
        deletableBelow.accumulateAndGet(newStart, Math::max);
        if (newStart > start && replica.isLeaderReady() && underway.isDone()) {
            LOG.log(
                    Level.INFO,
                    "{0}: deleting records from offset {1} to {2} due to retention",
                    replica.id(),
                    start,
                    newStart);
            underway = deleteBelow(newStart, TIMEOUT);
        }
    }
}
