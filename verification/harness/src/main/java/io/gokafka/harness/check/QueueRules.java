package io.gokafka.harness.check;

import io.gokafka.api.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/** Judges what the workers of a share group saw against the final logs. Pure. Times are nanoseconds since the run began. */
public final class QueueRules {
    /** A record at its place. Each value is sent once. */
    public record Job(TopicPartition partition, long offset, String value) {}

    /**
     * A committed record of the final log.
     *
     * @param term the leader epoch of the record's batch
     * @param sentAt before the producer got the record
     */
    public record Logged(Job job, int term, long sentAt) {}

    /**
     * A record that a worker got, and the worker's answer.
     *
     * @param count the delivery count that the broker has told
     * @param fetchedAfter the fetch was not sent earlier
     * @param answer the acknowledgement; {@code RELEASE} also when the worker has sent none
     * @param confirmedAt when the worker heard that the answer is stored; {@link #UNCONFIRMED} when the outcome is unknown
     */
    public record Delivery(
            String worker,
            Job job,
            int count,
            long fetchedAfter,
            long receivedAt,
            AcknowledgeType answer,
            long confirmedAt) {
        /** An acknowledgement without a confirmation may have taken effect: Kafka's consumer repeats it, and reports the last error. */
        public static final long UNCONFIRMED = Long.MAX_VALUE;

        /** The same delivery with another answer. */
        public Delivery answered(AcknowledgeType with, long at) {
            return new Delivery(worker, job, count, fetchedAfter, receivedAt, with, at);
        }

        /** Whether the broker has confirmed such an acknowledgement. */
        public boolean isConfirmed(AcknowledgeType as) {
            return answer == as && confirmedAt != UNCONFIRMED;
        }

        private boolean isFinished() {
            return isConfirmed(AcknowledgeType.ACCEPT) || isConfirmed(AcknowledgeType.REJECT);
        }
    }

    private record Term(TopicPartition partition, int term) {}

    private final List<String> violations = new ArrayList<>();
    private final Map<Term, Long> lastSent = new HashMap<>();
    private long inOneTerm;

    /**
     * Checks all rules.
     *
     * @param log the committed records, which the group has all finished
     * @param deadLetters the values in the dead-letter topic
     */
    public QueueRules(List<Delivery> deliveries, List<Logged> log, Set<String> deadLetters) {
        log.forEach(each -> lastSent.merge(new Term(each.job.partition, each.term), each.sentAt, Math::max));
        Map<Job, List<Delivery>> unexplained =
                deliveries.stream().collect(Collectors.groupingBy(Delivery::job, HashMap::new, Collectors.toList()));
        Set<String> strangers = new HashSet<>(deadLetters);
        for (Logged logged : log) {
            List<Delivery> ofJob = unexplained.getOrDefault(logged.job, List.of());
            unexplained.remove(logged.job);
            checkEnd(logged.job, ofJob, strangers.remove(logged.job.value));
            checkNoReturn(ofJob);
            checkOneHolder(logged, ofJob);
        }
        unexplained
                .values()
                .forEach(each -> violations.add("a record is delivered that is aborted or not in the log: " + each));
        require(strangers.isEmpty(), "dead letters are no committed records", strangers);
    }

    /** One sentence for each broken rule and record, with the record's deliveries. */
    public List<String> violations() {
        return List.copyOf(violations);
    }

    /** How many deliveries are known to come from the leader that has appended their record. */
    public long inOneTerm() {
        return inOneTerm;
    }

    private void checkEnd(Job job, List<Delivery> deliveries, boolean isDead) {
        if (isDead) {
            require(
                    deliveries.stream().noneMatch(each -> each.isConfirmed(AcknowledgeType.ACCEPT)),
                    "an accepted record is a dead letter",
                    deliveries);
        } else {
            require(
                    deliveries.stream().noneMatch(each -> each.isConfirmed(AcknowledgeType.REJECT)),
                    "a rejected record is no dead letter",
                    deliveries);
            require(
                    deliveries.stream().anyMatch(each -> each.answer == AcknowledgeType.ACCEPT),
                    "a record is neither accepted nor a dead letter",
                    List.of(job, deliveries));
        }
    }

    private void checkNoReturn(List<Delivery> deliveries) {
        List<Delivery> finished =
                deliveries.stream().filter(Delivery::isFinished).toList();
        require(finished.size() <= 1, "a record is finished twice", deliveries);
        require(
                finished.stream()
                        .noneMatch(
                                first -> deliveries.stream().anyMatch(each -> each.fetchedAfter > first.confirmedAt)),
                "a record returns after a confirmed accept or reject",
                deliveries);
    }

    /**
     * A leader whose later record is committed has led until that record was sent. Within a term each new lock raises the delivery count, so two
     * deliveries with one count have shared a lock.
     */
    private void checkOneHolder(Logged logged, List<Delivery> deliveries) {
        long ledUntil = lastSent.getOrDefault(new Term(logged.job.partition, logged.term), 0L);
        List<Delivery> ofTerm =
                deliveries.stream().filter(each -> each.receivedAt < ledUntil).toList();
        inOneTerm += ofTerm.size();
        require(
                ofTerm.stream().map(Delivery::count).distinct().count() == ofTerm.size(),
                "a record is held by two workers in one term",
                ofTerm);
    }

    private void require(boolean holds, String otherwise, Object evidence) {
        if (!holds) {
            violations.add(otherwise + ": " + evidence);
        }
    }
}
