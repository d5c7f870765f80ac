package io.gokafka.broker.partition;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.partition.LogPin.Position;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.common.storage.EntryRun;
import io.gokafka.common.storage.EntryVerifier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads and verifies a replica's committed batches for an upload. Blocks; fails with {@code NO_LEADER}. Safe for use by several threads. */
record CommittedBatches(Replica replica) {
    private static final int READ_BYTES = 1 << 20;

    /** The batch that contains an offset. */
    RecordBatch at(long offset) {
        return entries(indexAt(offset), 1).batches().iterator().next();
    }

    /** The size of the batch that contains an offset. */
    int sizeAt(long offset) {
        return checked(() ->
                replica.log().entryAtOffset(offset).orElseThrow(this::deleted).sizeInBytes());
    }

    /**
     * Reads the batches from {@code from} up to {@code end}.
     *
     * @param maxBytes the size limit, which only the first batch may exceed
     * @param each receives every non-empty batch
     */
    Position read(long from, long end, int maxBytes, Consumer<RecordBatch> each) {
        Position position = new Position(from, 0);
        long bytes = 0;
        for (long index = indexAt(from); position.end() < end; ) {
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

    /** Reads at least one entry, or throws if the entry at the index was deleted. */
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
            throw lost("its leader's log is corrupt");
        } catch (StorageException e) {
            throw lost(String.valueOf(e.getMessage()));
        }
    }

    static long fingerprint(RecordBatch batch) {
        return ((long) batch.leaderEpoch() << Integer.SIZE) | (batch.crc() & 0xFFFF_FFFFL);
    }

    private RequestException deleted() {
        return lost("its records were deleted before they were uploaded");
    }

    RequestException lost(String why) {
        String partition = replica.id().value().replaceFirst("\\.[0-9a-f]{32}$", "");
        return new RequestException(ErrorCode.NO_LEADER, "cannot read partition " + partition + ": " + why);
    }
}
