package io.gokafka.broker.partition;

import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.EntryRun;
import io.gokafka.api.storage.EntryVerifier;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.StorageException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a leader's log as it was at one moment, so that a backup can read that moment. Only this replica is pinned, and only in memory. Deleted
 * records stay on the disk, unless the disk runs short. Compaction goes no further than it was allowed to go before the pin.
 *
 * <p>Lifecycle: {@link Partition#pin}, {@link #proveLeadership}, {@link #note}, {@link #proveLeadership}, {@link #read}, {@link #close}. Failure: a
 * {@link RequestException} with {@code NO_LEADER} says that a new pin is needed. Threading: safe for use by several threads.
 */
public final class LogPin implements AutoCloseable {
    private static final int READ_BYTES = 1 << 20;

    /**
     * The log at the moment of the backup.
     *
     * @param start the log start offset
     * @param end the high watermark
     * @param tombstonesBelow compaction may have removed tombstones and markers below this offset
     */
    public record Noted(long start, long end, long tombstonesBelow, long bytes) {}

    /**
     * How far a read has come.
     *
     * @param end the offset after the read's last batch
     * @param fingerprint the term and the checksum of that batch
     */
    public record Position(long end, long fingerprint) {}

    private final Replica replica;
    private final StateTracker tracker;
    private final Compaction compaction;
    private final LogPins pins;
    private final int topicMaxBatchBytes;
    private final long term;
    private final CompactionMark markAtPin;
    private volatile long keptFrom;
    private volatile boolean stopsCompaction;
    private volatile boolean isClosed;
    private volatile @Nullable Noted noted;

    LogPin(Replica replica, StateTracker tracker, Compaction compaction, LogPins pins, int topicMaxBatchBytes) {
        this.topicMaxBatchBytes = topicMaxBatchBytes;
        this.replica = replica;
        this.tracker = tracker;
        this.compaction = compaction;
        this.pins = pins;
        this.term = replica.role().term();
        this.markAtPin = tracker.compactionMark();
    }

    /** Completes when this replica has led from the pin to this call, and knows all commits before this call. */
    public CompletableFuture<Void> proveLeadership() {
        return LeadershipProof.of(replica).thenRun(this::requireLeadership);
    }

    private void requireLeadership() {
        if (!replica.leadsIn(term)) {
            throw lost("its leader has changed");
        }
    }

    /** Whether the log still has the batch at which an earlier read has ended. A recovery may have put other records there. Blocks. */
    public boolean continues(Position earlier) {
        if (earlier.end() <= tracker.logStart()
                || earlier.end() > replica.highWatermark().offset()) {
            return false;
        }
        RecordBatch last =
                entries(indexAt(earlier.end() - 1), 1).batches().iterator().next();
        // Compaction changes a batch's checksum, but never the term at an offset.
        return earlier.end() <= tracker.compactionMark().upTo()
                ? fingerprint(last) >>> Integer.SIZE == earlier.fingerprint() >>> Integer.SIZE
                : last.nextOffset() == earlier.end() && fingerprint(last) == earlier.fingerprint();
    }

    /** Lets deleted records below an offset leave the disk. */
    public void keepFrom(long offset) {
        keptFrom = offset;
    }

    /** Notes the moment of the backup. Does not block. */
    public Noted note() {
        long start = tracker.logStart();
        long tombstonesBelow = tracker.compactionMark().tombstonesBelow();
        Noted now = new Noted(
                start,
                Math.max(start, replica.highWatermark().offset()),
                tombstonesBelow,
                replica.log().sizeInBytes());
        requireLeadership();
        noted = now;
        return now;
    }

    /**
     * Reads verified batches up to the noted end. Also works on a replica that leads no more, because the batches are committed. Blocks.
     *
     * @param from below the noted end
     * @param maxBytes is exceeded only by a first batch
     * @param each gets the batches that have records
     */
    public Position read(long from, int maxBytes, Consumer<RecordBatch> each) {
        Noted moment = noted;
        if (moment == null || from < moment.start() || from >= moment.end()) {
            throw lost("offset " + from + " is not pinned");
        }
        keepFrom(from);
        if (from < moment.tombstonesBelow() && !stopsCompaction) {
            // Else a value could be read before its removal, and its tombstone after the removal.
            stopsCompaction = true;
            compaction.awaitRound();
        }
        Position position = readBatches(new Position(from, 0), moment.end(), maxBytes, each);
        if (isClosed) {
            throw lost("its pin has ended");
        }
        return position;
    }

    /** About the largest batch that a read from an offset may hold: the first batch, or what the topic allows. Blocks. */
    public int maxBatchBytes(long from) {
        long index = indexAt(from);
        return checked(() -> {
            try (LogSlice first = replica.log().readEntries(index, index, 1)) {
                return Math.max(Math.toIntExact(first.size()), topicMaxBatchBytes);
            }
        });
    }

    private Position readBatches(Position from, long end, int maxBytes, Consumer<RecordBatch> each) {
        Position position = from;
        long bytes = 0;
        for (long index = indexAt(from.end()); position.end() < end; ) {
            EntryRun run = entries(index, READ_BYTES);
            for (RecordBatch batch : run.batches()) {
                if (!batch.takesOffsets()) {
                    continue;
                }
                if (batch.baseOffset() >= end || (bytes > 0 && bytes + batch.sizeInBytes() > maxBytes)) {
                    return position;
                }
                if (batch.recordCount() > 0) {
                    each.accept(batch);
                    bytes += batch.sizeInBytes();
                }
                position = new Position(Math.min(end, batch.nextOffset()), fingerprint(batch));
            }
            index = run.nextIndex();
        }
        return position;
    }

    private long indexAt(long offset) {
        return checked(() ->
                replica.log().entryAtOffset(offset).orElseThrow(this::deleted).index());
    }

    /** At least one entry. */
    private EntryRun entries(long index, int maxBytes) {
        EntryRun run = checked(() ->
                EntryVerifier.read(replica.log(), index, replica.log().bounds().lastIndex(), maxBytes));
        if (run.isEmpty()) {
            throw deleted();
        }
        return run;
    }

    private <T> T checked(Supplier<T> read) {
        try {
            return read.get();
        } catch (OffsetOutOfRangeException e) {
            throw deleted();
        } catch (CorruptLogException damage) {
            replica.fail(damage);
            throw lost("its leader's log is damaged");
        } catch (StorageException e) {
            throw lost(String.valueOf(e.getMessage()));
        }
    }

    private static long fingerprint(RecordBatch batch) {
        return ((long) batch.leaderEpoch() << Integer.SIZE) | (batch.crc() & 0xFFFF_FFFFL);
    }

    private RequestException deleted() {
        return lost("its records were deleted before their upload");
    }

    private RequestException lost(String why) {
        String partition = replica.id().value().replaceFirst("\\.[0-9a-f]{32}$", "");
        return new RequestException(ErrorCode.NO_LEADER, "partition " + partition + " cannot be read: " + why);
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
