package io.gokafka.transport.grpc.server;

import io.gokafka.api.memory.MemoryBudget;
import io.gokafka.api.memory.Reservation;
import io.gokafka.api.request.AbortedBatches;
import io.gokafka.api.request.Fetch;
import io.gokafka.transport.grpc.proto.ConsumeResponse;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * What a poll of a consume stream brought, in memory, and the memory that was taken for it and for what it unfolds to. Closed before
 * the stream waits for its client.
 *
 * @param polled the broker's answer; its slice is closed
 * @param batches the bytes of that
 * @param memory what was taken
 */
record ConsumeRead(Fetch.PartitionResult polled, ByteBuffer batches, Reservation memory) implements AutoCloseable {
    /** Longer than for a request, as a stream has its turn in any case. */
    private static final Duration MEMORY_TIMEOUT = Duration.ofSeconds(30);

    /**
     * Reads, when there is memory for it, and closes the answer in any case.
     *
     * @param unfolding what a batch may need beside its own bytes
     */
    static ConsumeRead of(Fetch.Result answer, MemoryBudget budget, int unfolding) {
        try (answer) {
            Fetch.PartitionResult polled = answer.partitions().getFirst();
            if (polled.failure().isPresent()) {
                throw polled.failure().get().toException();
            }
            int size = polled.records().size();
            Reservation memory = budget.reserve(size == 0 ? 0 : (long) size + unfolding, MEMORY_TIMEOUT);
            try {
                return new ConsumeRead(polled, polled.records().toBuffer(), memory);
            } catch (RuntimeException e) {
                memory.close();
                throw e;
            }
        }
    }

    /** What a reader of committed records leaves out of the batches. */
    AbortedBatches aborted() {
        return new AbortedBatches(polled.aborted());
    }

    /** A batch was unfolded: no more than this is needed beside the bytes that were read. */
    void needsOnly(int unfolding) {
        memory.shrinkTo((long) batches.remaining() + unfolding);
    }

    /** A message that says when this was read. */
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
