package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.AbortedBatches;
import io.gokafka.api.request.Fetch;
import io.gokafka.common.memory.MemoryBudget;
import io.gokafka.common.memory.Reservation;
import io.gokafka.transport.grpc.proto.ConsumeResponse;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * The result of one poll, copied into memory, with the reservation for it and its decompression. It is closed before the stream waits for
 * its client.
 *
 * @param polled the broker's response, whose slice is already closed
 * @param batches the bytes of that slice
 * @param memory the reservation
 */
record ConsumeRead(Fetch.PartitionResult polled, ByteBuffer batches, Reservation memory) implements AutoCloseable {
    /** Longer than for a request, because a stream always gets its turn eventually. */
    private static final Duration MEMORY_TIMEOUT = Duration.ofSeconds(30);

    /**
     * Copies the batches once memory is available, and always closes the response.
     *
     * @param decompressionBytes the memory that a batch may need for decompression
     */
    static ConsumeRead of(Fetch.Result answer, MemoryBudget budget, int decompressionBytes) {
        try (answer) {
            Fetch.PartitionResult polled = answer.partitions().getFirst();
            if (polled.failure().isPresent()) {
                throw polled.failure().get().toException();
            }
            int size = polled.records().size();
            Reservation memory = budget.reserve(size == 0 ? 0 : (long) size + decompressionBytes, MEMORY_TIMEOUT);
            try {
                return new ConsumeRead(polled, polled.records().toBuffer(), memory);
            } catch (RuntimeException e) {
                memory.close();
                throw e;
            }
        }
    }

    /** The batches that a {@code read_committed} consumer skips. */
    AbortedBatches aborted() {
        return new AbortedBatches(polled.aborted());
    }

    /** Shrinks the reservation for decompression, once a batch's actual size is known. */
    void needsOnly(int decompressionBytes) {
        memory.shrinkTo((long) batches.remaining() + decompressionBytes);
    }

    /** A message builder with the time of this read. */
    ConsumeResponse.Builder message() {
        return ConsumeResponse.newBuilder()
                .setHighWatermark(polled.highWatermark())
                .setLogStartOffset(polled.logStartOffset());
    }

    @Override
    public void close() {
        memory.close();
    }
}
