package io.gokafka.broker.partition;

import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.partition.replica.LeadershipProof;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.partition.state.StateTracker;
import io.gokafka.broker.tier.TierList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Preserves a point-in-time view of a leader's log for a feature to read, as backups do. The pin only affects this replica and is not
 * persisted. Deleted records, and a replica that is reassigned, stay on disk unless space runs low. Compaction does not advance beyond the
 * mark that was committed when the pin was taken.
 *
 * <p>Lifecycle: {@link Partition#pin}, {@link #proveLeadership}, {@link #note}, {@link #proveLeadership}, {@link #read}, {@link #close}.
 * Failure: a {@link RequestException} with {@code NO_LEADER} means that the caller needs a new pin. Threading: safe for use by several
 * threads.
 */
public final class LogPin implements AutoCloseable {
    /**
     * The state of the log when {@link #note} was called.
     *
     * @param start the log start offset
     * @param end the high watermark
     * @param tombstonesBelow compaction may have removed tombstones and markers below this offset
     * @param tieredEnd tiered storage has the records below this offset
     * @param localStart the disk has the records from this offset on
     */
    public record Noted(long start, long end, long tombstonesBelow, long bytes, long tieredEnd, long localStart) {}

    /**
     * The position that a read has reached.
     *
     * @param end the offset after the read's last batch
     * @param fingerprint the term and the checksum of that batch
     */
    public record Position(long end, long fingerprint) {}

    private static final int LISTED_AT_ONCE = 5_000;

    private final Replica replica;
    private final StateTracker tracker;
    private final Compaction compaction;
    private final LogPins pins;
    private final CommittedBatches batches;
    private final int topicMaxBatchBytes;
    private final long term;
    private final CompactionMark markAtPin;

    /** Records from this offset on stay on disk even if they are deleted. Starts at 0 and follows the reader. */
    private volatile long keptFrom;

    private volatile boolean stopsCompaction;
    private volatile boolean isClosed;
    private volatile @Nullable Noted noted;
    private volatile TierList tierAtNote = TierList.NONE;

    LogPin(Replica replica, StateTracker tracker, Compaction compaction, LogPins pins, int topicMaxBatchBytes) {
        this.batches = new CommittedBatches(replica);
        this.topicMaxBatchBytes = topicMaxBatchBytes;
        this.replica = replica;
        this.tracker = tracker;
        this.compaction = compaction;
        this.pins = pins;
        this.term = replica.role().term();
        this.markAtPin = tracker.compactionMark();
    }

    /** Completes once this replica is confirmed to have led continuously since the pin, and knows of all commits before this call. */
    public CompletableFuture<Void> proveLeadership() {
        return LeadershipProof.of(replica).thenRun(this::requireLeadership);
    }

    /**
     * Whether this replica has led continuously since the pin. If so, a proof that failed because of a membership change can be retried.
     */
    public boolean isStillLed() {
        return replica.hasLedSince(term);
    }

    private void requireLeadership() {
        if (!isStillLed()) {
            throw lost("its leader has changed");
        }
    }

    /** Whether the log still has the batch at which an earlier read ended. A recovery may have replaced it with other records. Blocks. */
    public boolean continues(Position earlier) {
        if (earlier.end() <= tracker.localStart()
                || earlier.end() > replica.highWatermark().offset()) {
            return false;
        }
        RecordBatch last = batches.at(earlier.end() - 1);
        // Compaction changes a batch's checksum, but never the term at an offset.
        return earlier.end() <= tracker.compactionMark().upTo()
                ? CommittedBatches.fingerprint(last) >>> Integer.SIZE == earlier.fingerprint() >>> Integer.SIZE
                : last.nextOffset() == earlier.end() && CommittedBatches.fingerprint(last) == earlier.fingerprint();
    }

    /** Allows deleted records below an offset to be removed from disk. */
    public void keepFrom(long offset) {
        keptFrom = offset;
    }

    /** Captures the log's current bounds as the point in time to read. Does not block. */
    public Noted note() {
        TierList tier = tracker.tier(); // before the start, so that the list has each offset from the start on
        long start = tracker.logStart();
        long tombstonesBelow = tracker.compactionMark().tombstonesBelow();
        Noted now = new Noted(
                start,
                Math.max(start, replica.highWatermark().offset()),
                tombstonesBelow,
                replica.log().sizeInBytes(),
                tier.end() > start ? tier.end() : 0,
                Math.max(start, tier.localStart()));
        requireLeadership();
        tierAtNote = tier;
        keepFrom(Math.max(keptFrom, now.tieredEnd()));
        noted = now;
        return now;
    }

    /**
     * Reads verified batches up to the noted end. They are committed, so this also works after the replica has lost leadership. Blocks.
     *
     * @param from an offset below the noted end
     * @param maxBytes the size limit, which only the first batch may exceed
     * @param each receives every non-empty batch
     */
    public Position read(long from, int maxBytes, Consumer<RecordBatch> each) {
        Noted moment = noted;
        if (moment == null || from < moment.start() || from >= moment.end()) {
            throw lost("offset " + from + " is not pinned");
        }
        keepFrom(from);
        if (from < moment.tombstonesBelow()) {
            // Otherwise the reader could see a value, but miss its tombstone because compaction removed it.
            stopCompaction();
        }
        Position position = batches.read(from, moment.end(), maxBytes, each);
        if (isClosed) {
            throw lost("its pin was released");
        }
        return position;
    }

    /** Stops compaction until the pin ends, and waits for a running round to stop. */
    public void stopCompaction() {
        if (!stopsCompaction) {
            stopsCompaction = true;
            compaction.awaitRound();
        }
    }

    /**
     * Estimates the largest batch that a read from an offset may load: the first batch or the topic's limit, whichever is larger. Blocks.
     */
    public int maxBatchBytes(long from) {
        return Math.max(batches.sizeAt(from), topicMaxBatchBytes);
    }

    /** The next objects and indexes that were in tiered storage at the noted time, starting with the one that contains {@code from}. */
    public List<TieredObject> tiered(long from) {
        List<TieredObject> objects = tierAtNote.from(from);
        if (objects.isEmpty()) {
            throw lost("offset " + from + " is not tiered");
        }
        return objects.subList(0, Math.min(objects.size(), LISTED_AT_ONCE));
    }

    private RequestException lost(String why) {
        return batches.lost(why);
    }

    long keptFrom() {
        return keptFrom;
    }

    boolean allowsCompactionTo(CompactionMark mark) {
        return !stopsCompaction
                && mark.upTo() <= markAtPin.upTo()
                && mark.tombstonesBelow() <= markAtPin.tombstonesBelow();
    }

    /** Ends the pin. A running read fails. */
    @Override
    public void close() {
        isClosed = true;
        pins.remove(this);
    }
}
