package io.gokafka.broker.feature.schedule.delivery;

import io.gokafka.broker.feature.schedule.index.IndexBudget;
import io.gokafka.broker.feature.schedule.index.PendingRecord;
import io.gokafka.broker.feature.schedule.topic.Targets;
import io.gokafka.broker.request.Kernel;
import io.gokafka.common.memory.MemoryBudget;
import io.gokafka.common.memory.Reservation;
import java.util.List;
import java.util.Optional;

/**
 * What one broker's schedulers share.
 *
 * @param reads the budget for the batches of schedule topics
 * @param records the budget for records that are being delivered or listed. A holder may wait for {@code reads}
 * @param readAhead separate from {@code records}, because only an empty budget grants the memory for a very large record
 */
public record DeliveryServices(
        Kernel kernel,
        Targets targets,
        IndexBudget budget,
        MemoryBudget reads,
        MemoryBudget records,
        MemoryBudget readAhead) {
    /** The object overhead of a decoded record. */
    private static final int RECORD_OVERHEAD = 400;

    /** Waits for enough memory to hold these records decoded, and again in a batch. */
    public Reservation reserve(List<PendingRecord> waiting) {
        return records.reserve(bytesOf(waiting));
    }

    /** Reserves memory for records that are read ahead; empty if there is not enough. */
    Optional<Reservation> reserveSpare(List<PendingRecord> waiting) {
        return readAhead.reserveSpare(bytesOf(waiting));
    }

    private static long bytesOf(List<PendingRecord> waiting) {
        return waiting.stream()
                .mapToLong(record -> 2L * record.bytes() + RECORD_OVERHEAD)
                .sum();
    }
}
