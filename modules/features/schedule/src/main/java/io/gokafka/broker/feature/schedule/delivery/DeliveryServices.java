package io.gokafka.broker.feature.schedule.delivery;

import io.gokafka.api.memory.MemoryBudget;
import io.gokafka.api.memory.Reservation;
import io.gokafka.broker.feature.schedule.index.IndexBudget;
import io.gokafka.broker.feature.schedule.index.Waiting;
import io.gokafka.broker.feature.schedule.topic.Targets;
import io.gokafka.broker.request.Kernel;
import java.util.List;

/**
 * What the schedulers of one broker share.
 *
 * @param reads for the batches of schedule topics
 * @param records for the records that are delivered or listed. A holder may wait for {@code reads}
 */
public record DeliveryServices(
        Kernel kernel, Targets targets, IndexBudget budget, MemoryBudget reads, MemoryBudget records) {
    /** The objects around the bytes of a decoded record. */
    private static final int RECORD_OVERHEAD = 400;

    /** Waits for the memory that some records take when they are decoded, and again in a batch. */
    public Reservation reserve(List<Waiting> waiting) {
        return records.reserve(waiting.stream()
                .mapToLong(record -> 2L * record.bytes() + RECORD_OVERHEAD)
                .sum());
    }
}
