package io.gokafka.harness.workload;

import io.gokafka.kit.queue.Delivery;
import io.gokafka.kit.queue.QueueHistory;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the terms of deliveries, which Kafka's client does not show. A leader whose later record is committed has led
 * until that record was sent. So an earlier delivery of a record of that term came from that leader. For one thread.
 */
final class DeliveryTerms {
    private record Term(int partition, int number) {}

    private final Map<String, Term> byJob = new HashMap<>();
    private final Map<Term, Long> lastSent = new HashMap<>();

    /** Notes a committed job, with the leader epoch of its batch. */
    void appended(QueueHistory.Job job, int leaderEpoch) {
        Term term = new Term(job.partition(), leaderEpoch);
        byJob.put(job.id(), term);
        lastSent.merge(term, job.sentAt(), Math::max);
    }

    /** Gives a delivery its term, if the noted jobs prove the term. */
    void assign(Delivery delivery) {
        Term term = byJob.get(delivery.job());
        if (term != null && delivery.fetch().answeredAt() < lastSent.getOrDefault(term, 0L)) {
            delivery.fetchedInTerm(term.number);
        }
    }
}
