package io.gokafka.broker.feature.schedule.delivery;

import io.gokafka.api.memory.MemoryBudget;
import io.gokafka.api.memory.Reservation;
import io.gokafka.broker.feature.schedule.index.IndexBudget;
import io.gokafka.broker.feature.schedule.index.Waiting;
import io.gokafka.broker.feature.schedule.topic.Targets;
import io.gokafka.broker.request.Kernel;
import java.util.List;
import java.util.Optional;

/**
 * What the schedulers of one broker share.
 *
 * @param reads for the batches of schedule topics
 * @param records for the records that are delivered or listed. A holder may wait for {@code reads}
 * @param readAhead apart from {@code records}, because only an empty budget grants the memory for a very large record
 */
public record DeliveryServices(
        Kernel kernel,
        Targets targets,
        IndexBudget budget,
        MemoryBudget reads,
        MemoryBudget records,
        MemoryBudget readAhead) {
    /** The objects around the bytes of a decoded record. */
    private static final int RECORD_OVERHEAD = 400;

    /** Waits for the memory that some records take when they are decoded, and again in a batch. */
    public Reservation reserve(List<Waiting> waiting) {
        return records.reserve(bytesOf(waiting));
    }

    /** The same for records that are read ahead; empty when that memory is short. */
    Optional<Reservation> reserveSpare(List<Waiting> waiting) {
        return readAhead.reserveSpare(bytesOf(waiting));
    }

    private static long bytesOf(List<Waiting> waiting) {
        return waiting.stream()
                .mapToLong(record -> 2L * record.bytes() + RECORD_OVERHEAD)
                .sum();
    }
}
