package io.gokafka.broker.partition.read;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.common.memory.Reservation;
import java.nio.ByteBuffer;

/** Batches on the heap, with their memory reservation. Do not use a batch after {@link #close}. For one thread at a time. */
public final class LoadedBatches implements AutoCloseable {
    private final ByteBuffer bytes;
    private final Reservation memory;

    private LoadedBatches(ByteBuffer bytes, Reservation memory) {
        this.bytes = bytes;
        this.memory = memory;
    }

    /**
     * Reads a slice, which stays open.
     *
     * @param memory for the slice's bytes, and for the copies that the caller will make. Closed with the result, or when reading fails
     */
    public static LoadedBatches of(LogSlice slice, Reservation memory) {
        try {
            return new LoadedBatches(slice.toBuffer(), memory);
        } catch (RuntimeException e) {
            memory.close();
            throw e;
        }
    }

    /** The batches, in the order of the log. */
    public Iterable<RecordBatch> batches() {
        return RecordBatches.in(bytes);
    }

    @Override
    public void close() {
        memory.close();
    }
}
