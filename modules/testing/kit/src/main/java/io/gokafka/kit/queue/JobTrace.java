package io.gokafka.kit.queue;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static io.gokafka.api.request.AcknowledgeType.REJECT;
import static io.gokafka.api.request.AcknowledgeType.RELEASE;

import io.gokafka.kit.queue.QueueHistory.Job;
import io.gokafka.kit.queue.QueueHistory.Letter;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * All that a history has about one job.
 *
 * @param isSuperseded whether a compacted topic has a later job of the key. Replicas are compacted at different times,
 *     so the job may have expired on one leader, although the final log of another leader has the job
 */
record JobTrace(Job job, List<Delivery> deliveries, List<Letter> letters, boolean isSuperseded) {
    /** How a job can end. */
    enum End {
        ACCEPTED,
        DEAD_LETTER,
        DROPPED,
        EXPIRED,
        TOPIC_DELETED
    }

    static List<JobTrace> allOf(QueueHistory history) {
        var deliveries = history.deliveries().stream().collect(Collectors.groupingBy(Delivery::job));
        var letters = history.letters().stream().collect(Collectors.groupingBy(Letter::job));
        Function<Job, List<?>> line = job -> List.of(job.partition(), job.key());
        Map<List<?>, Long> lastOffsets = history.jobs().stream()
                .filter(job ->
                        history.allows(Allowance.UNSEEN_JOBS) && job.key().isPresent() && !job.aborted())
                .collect(Collectors.toMap(line, Job::offset, Math::max));
        return history.jobs().stream()
                .map(job -> new JobTrace(
                        job,
                        deliveries.getOrDefault(job.id(), List.of()),
                        letters.getOrDefault(job.id(), List.of()),
                        job.offset() < lastOffsets.getOrDefault(line.apply(job), Long.MIN_VALUE)))
                .toList();
    }

    static boolean isConfirmedDeath(Delivery delivery, QueueSettings settings) {
        return delivery.isConfirmed(REJECT)
                || (delivery.isConfirmed(RELEASE) && delivery.count() >= settings.deliveryLimit());
    }

    boolean has(Predicate<Delivery> kind) {
        return deliveries.stream().anyMatch(kind);
    }

    /** Kafka's client fetches ahead, so the last delivery of a job may never reach the worker. */
    boolean mayBeDead(QueueHistory history) {
        return !has(each -> each.isConfirmed(ACCEPT))
                && (!deliveries.isEmpty() || history.allows(Allowance.LOST_DELIVERIES));
    }

    /** The ends that fit what the clients saw: several when an answer was lost, and none when the job was lost. */
    Set<End> ends(QueueHistory history) {
        if (has(each -> each.isConfirmed(ACCEPT))) {
            return Set.of(End.ACCEPTED);
        }
        if (!letters.isEmpty()) {
            return Set.of(End.DEAD_LETTER);
        }
        if (job.topicDeleted()) {
            return Set.of(End.TOPIC_DELETED);
        }
        if (has(each -> isConfirmedDeath(each, history.settings()))) {
            return history.settings().hasLetters() ? Set.of() : Set.of(End.DROPPED);
        }
        return unconfirmedEnds(history);
    }

    /**
     * The job was neither finished nor dead before this time. The arrival of a delivery proves nothing, because an
     * answer can be late. An unconfirmed acknowledgement counts only when nothing else can have ended the job.
     */
    long unfinishedUntil(QueueHistory history) {
        long proven = deliveries.stream()
                .mapToLong(each -> each.isConfirmed()
                        ? each.acknowledgedAt()
                        : each.fetch().sentAt())
                .max()
                .orElse(Long.MIN_VALUE);
        if (!ends(history).equals(Set.of(End.ACCEPTED))) {
            return proven;
        }
        long firstAccept = deliveries.stream()
                .filter(each -> each.mayBe(ACCEPT))
                .mapToLong(Delivery::acknowledgedAt)
                .min()
                .orElseThrow();
        return Math.max(proven, firstAccept);
    }

    private Set<End> unconfirmedEnds(QueueHistory history) {
        Set<End> possible = EnumSet.noneOf(End.class);
        if (has(each -> each.mayBe(ACCEPT))) {
            possible.add(End.ACCEPTED);
        }
        if (mayBeDead(history) && !history.settings().hasLetters()) {
            possible.add(End.DROPPED);
        }
        if (job.removed() || isSuperseded) {
            possible.add(End.EXPIRED);
        }
        return possible;
    }
}
