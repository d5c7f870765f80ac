package io.gokafka.broker.partition;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.partition.replica.LeadershipProof;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.partition.state.StateTracker;
import io.gokafka.broker.tier.AbortedRange;
import io.gokafka.broker.tier.TierChange;
import io.gokafka.broker.tier.TierCodec;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.common.request.DescribeLeaders;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The tiering feature's access to one partition. The leader reads batches to upload and updates the object list, and each replica frees its
 * own disk.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class PartitionTier {
    /**
     * The metadata that an object stores alongside its batches.
     *
     * @param end the offset after the object's range
     * @param aborted the aborted transactions that have a batch in the range, sorted by first offset
     */
    public record Cut(long end, List<TierList.Term> terms, List<AbortedRange> aborted) {}

    /**
     * The data that has not been uploaded yet.
     *
     * @param bytes an estimate
     * @param beginsInClosedSegment whether the storage has begun a new segment since the first of these records
     */
    public record Pending(long bytes, boolean beginsInClosedSegment) {}

    private final Replica replica;
    private final StateTracker tracker;
    private final PartitionReader reader;
    private final RecordDeletion deletion;
    private final LogTrim trim;
    private final InstantSource clock;
    private final CommittedBatches batches;
    private volatile long wantedEnd;

    PartitionTier(
            Replica replica,
            StateTracker tracker,
            PartitionReader reader,
            RecordDeletion deletion,
            LogTrim trim,
            InstantSource clock) {
        this.replica = replica;
        this.tracker = tracker;
        this.reader = reader;
        this.deletion = deletion;
        this.trim = trim;
        this.clock = clock;
        this.batches = new CommittedBatches(replica);
    }

    /** The partition's place in the object store. */
    public TierLog log() {
        return reader.tier().log();
    }

    /** The committed list of objects; cheap. */
    public TierList list() {
        return tracker.tier();
    }

    /** The first offset that is not uploaded. */
    public long nextOffset() {
        return Math.max(list().end(), tracker.logStart());
    }

    /** See {@link Pending}. */
    public Pending pending() {
        List<LogSegment> segments =
                TierSegments.from(nextOffset(), replica.log().segments());
        return new Pending(
                segments.stream().mapToLong(LogSegment::sizeInBytes).sum(),
                !segments.isEmpty() && !segments.getFirst().active());
    }

    /** A count that grows with the bytes of each commit; cheap. */
    public long committedBytes() {
        return tracker.committedBytes();
    }

    /** Requests the upload of everything below the current last stable offset, even if that makes a small object. */
    public void wantUpload() {
        wantedEnd = reader.lastStableOffset();
    }

    /** Whether records that {@link #wantUpload} has asked for are not uploaded yet. */
    public boolean isUploadWanted() {
        return wantedEnd > nextOffset();
    }

    /**
     * The highest offset at which an object of up to {@code maxBytes} may end. Disk space is only freed in whole segments and whole
     * objects, so an object that crossed the end of a large segment would keep that segment on disk.
     */
    public long objectLimit(long from, int maxBytes) {
        return TierSegments.objectLimit(from, replica.log().segments(), maxBytes);
    }

    /** The broker's time, in epoch milliseconds. */
    public long now() {
        return clock.millis();
    }

    /** The size of the batch that contains an offset. Blocks. */
    public int batchBytesAt(long offset) {
        return batches.sizeAt(offset);
    }

    /**
     * Reads batches for an object, up to the last stable offset, so that the outcome of all their transactions is known. Blocks; fails with
     * {@code NO_LEADER} when the log has changed.
     *
     * @param from below the last stable offset, and not below the local start offset
     * @param limit the read also ends at this offset
     * @param maxBytes the size limit, which only the first batch may exceed
     * @param each receives every non-empty batch
     */
    public Cut read(long from, long limit, int maxBytes, Consumer<RecordBatch> each) {
        long compactedAway = tracker.compactedAwayBelow();
        List<TierList.Term> terms = new ArrayList<>();
        Set<Long> abortMarkers = new HashSet<>();
        long end = batches.read(from, Math.min(limit, reader.lastStableOffset()), maxBytes, batch -> {
                    if (terms.isEmpty() || terms.getLast().term() != batch.leaderEpoch()) {
                        terms.add(new TierList.Term(batch.leaderEpoch(), batch.baseOffset()));
                    }
                    if (batch.isControl()
                            && TransactionMarker.of(batch)
                                    .filter(marker -> !marker.commits())
                                    .isPresent()) {
                        abortMarkers.add(batch.baseOffset());
                    }
                    each.accept(batch);
                })
                .end();
        // A transaction whose marker an earlier compaction has removed has no records either.
        List<AbortedRange> aborted = tracker.transactions().aborted(from, end).stream()
                .filter(one -> one.markerOffset() >= end || abortMarkers.contains(one.markerOffset()))
                .map(one -> new AbortedRange(one.producerId(), one.firstOffset(), one.markerOffset()))
                .sorted(Comparator.comparingLong(AbortedRange::firstOffset))
                .toList();
        if (end <= from || tracker.compactedAwayBelow() != compactedAway) {
            throw batches.lost("its log changed during the read");
        }
        return new Cut(end, terms.subList(Math.max(0, terms.size() - TierList.MAX_TERMS), terms.size()), aborted);
    }

    /** Proposes a change to the object list in the given term. Completes on commit, and fails like {@link Replica#propose}. */
    public CompletableFuture<?> propose(TierChange change, long term) {
        return replica.propose(TierCodec.toBatch(change, clock.millis()), term).committed();
    }

    /** The local start offset that local retention allows, given that the records below {@code uploaded} are in the object store. */
    public long localStartBy(TopicConfig config, long uploaded) {
        return deletion.localStart(config, reader.end(Isolation.READ_UNCOMMITTED), uploaded);
    }

    /** Like {@link #localStartBy}, except that all uploaded records that are due may be removed locally while a voter's disk is full. */
    public long wantedLocalStart(TopicConfig config, long uploaded) {
        return replica.hasFullVoter()
                ? Math.min(uploaded, reader.end(Isolation.READ_UNCOMMITTED))
                : localStartBy(config, uploaded);
    }

    /**
     * Whether all uploaded records may be removed locally because a voter's disk is full. A full follower cannot append the entries that
     * would free its disk, so it gets a snapshot instead, once the leader has trimmed past the follower's last record.
     */
    public boolean freesAllUploaded() {
        return replica.hasFullVoter() && reader.end(Isolation.READ_UNCOMMITTED) >= list().end();
    }

    /** The recoveries whose entries leave the log when the local start offset moves to an offset. Blocks. */
    public List<DescribeLeaders.Recovery> recoveriesUpTo(long offset) {
        return Recoveries.in(replica.log()).stream()
                .filter(each -> each.offset() <= offset)
                .toList();
    }

    /** Frees this replica's records below the local start offset, up to an offset whose object this broker has found in the store. Blocks. */
    public void freeBelow(long offset) {
        trim.allowTiered(offset);
        trim.run();
    }

    /** The start offset of each term, across tiered storage and the local log. */
    public List<TierList.Term> terms() {
        return reader.terms();
    }

    /** Waits until this replica has proved that it leads, and knows all earlier commits. Throws {@code NO_LEADER} otherwise. */
    public void proveLeadership() {
        LeadershipProof.await(replica);
    }
}
