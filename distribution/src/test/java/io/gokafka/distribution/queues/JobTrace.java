package io.gokafka.distribution.queues;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.AcknowledgeType;

/** All that a history has about one job. */
record JobTrace(Job job, List<Attempt> attempts, List<Letter> letters, boolean removed, boolean topicDeleted) {
    /** How a job can end. */
    enum Outcome {
        ACCEPTED,
        DEAD_LETTER,
        DROPPED,
        EXPIRED,
        TOPIC_DELETED
    }

    static List<JobTrace> allOf(History history) {
        var attempts = history.attempts().stream().collect(Collectors.groupingBy(Attempt::job));
        var letters = history.letters().stream().collect(Collectors.groupingBy(Letter::origin));
        return history.jobs().stream()
                .map(job -> new JobTrace(
                        job,
                        attempts.getOrDefault(job.id(), List.of()),
                        letters.getOrDefault(job.position(), List.of()),
                        history.removed().contains(job.id()),
                        history.isOfDeletedTopic(job)))
                .toList();
    }

    boolean has(Predicate<Attempt> kind) {
        return attempts.stream().anyMatch(kind);
    }

    /** The outcomes that fit what the clients saw: several when an answer was lost, and none when the job was lost. */
    Set<Outcome> outcomes(Settings settings) {
        if (has(Attempt::isConfirmedAccept)) {
            return Set.of(Outcome.ACCEPTED);
        }
        if (!letters.isEmpty()) {
            return Set.of(Outcome.DEAD_LETTER);
        }
        if (topicDeleted) {
            return Set.of(Outcome.TOPIC_DELETED);
        }
        if (has(Attempt::isConfirmedDeath)) {
            return settings.hasLetters() ? Set.of() : Set.of(Outcome.DROPPED);
        }
        return unconfirmedOutcomes(settings);
    }

    private Set<Outcome> unconfirmedOutcomes(Settings settings) {
        Set<Outcome> possible = EnumSet.noneOf(Outcome.class);
        if (has(attempt -> attempt.type() == AcknowledgeType.ACCEPT)) {
            possible.add(Outcome.ACCEPTED);
        }
        // Kafka's client fetches ahead, so the last delivery of a released job may never reach the worker.
        if (!attempts.isEmpty() && !settings.hasLetters()) {
            possible.add(Outcome.DROPPED);
        }
        if (removed) {
            possible.add(Outcome.EXPIRED);
        }
        return possible;
    }
}
