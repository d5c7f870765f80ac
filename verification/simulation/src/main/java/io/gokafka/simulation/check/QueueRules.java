package io.gokafka.simulation.check;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static io.gokafka.api.request.AcknowledgeType.REJECT;
import static io.gokafka.api.request.AcknowledgeType.RELEASE;

import io.gokafka.api.TopicPartition;
import io.gokafka.simulation.invariant.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares what the workers of a share group saw with the logs at the end of a run.
 *
 * @param deliveryLimit the group's limit of deliveries
 * @param retryPause the shortest pause after a release; zero when wall clocks jump
 */
public record QueueRules(int deliveryLimit, Duration retryPause) {
    /** The broker counts a pause in whole milliseconds. */
    private static final long ROUNDING_NANOS = 1_000_000;

    private record Place(TopicPartition partition, Stored record) {}

    /**
     * Checks all rules.
     *
     * @param logs the committed records of the group's partitions. The group has finished all of them. Values are unique
     * @param deadLetters the values in the dead-letter topic
     * @throws Violation that names the first broken rule
     */
    public void check(List<Delivery> deliveries, Map<TopicPartition, List<Stored>> logs, Set<String> deadLetters) {
        Map<Place, List<Delivery>> byRecord = new LinkedHashMap<>();
        logs.forEach(
                (partition, log) -> log.forEach(each -> byRecord.put(new Place(partition, each), new ArrayList<>())));
        for (Delivery delivery : deliveries) {
            List<Delivery> ofRecord = byRecord.get(new Place(delivery.partition(), delivery.record()));
            if (ofRecord == null) {
                throw new Violation("a record is delivered that is aborted or not in the log: " + delivery);
            }
            require(
                    delivery.count() <= deliveryLimit,
                    "a record is delivered more often than the limit",
                    List.of(delivery));
            for (Delivery other : ofRecord) {
                checkPair(other, delivery);
                checkPair(delivery, other);
            }
            ofRecord.add(delivery);
        }
        Set<String> unexplained = new HashSet<>(deadLetters);
        byRecord.forEach((place, ofRecord) -> checkEnd(place, ofRecord, unexplained.remove(place.record.value())));
        if (!unexplained.isEmpty()) {
            throw new Violation("dead letters are no committed records: " + unexplained);
        }
    }

    /** The values of the finished records that no worker can have accepted. */
    public static Set<String> surelyDead(List<Delivery> deliveries, Map<TopicPartition, List<Stored>> logs) {
        Set<String> dead = new HashSet<>();
        logs.values().forEach(log -> log.forEach(each -> dead.add(each.value())));
        deliveries.stream()
                .filter(each -> each.mayBe(ACCEPT))
                .forEach(each -> dead.remove(each.record().value()));
        deliveries.stream()
                .filter(each -> each.isConfirmed(REJECT))
                .forEach(each -> dead.add(each.record().value()));
        return dead;
    }

    private void checkPair(Delivery one, Delivery other) {
        List<Delivery> both = List.of(one, other);
        boolean isFetchedAfterTheAnswer = other.fetch().sentAt() > one.answeredAt();
        if (isFinished(one)) {
            require(!isFetchedAfterTheAnswer, "a record returns after a confirmed accept or reject", both);
            require(!isFinished(other), "a record is finished twice", both);
        }
        if (one.fetch().term().isPresent()
                && one.fetch().term().equals(other.fetch().term())) {
            boolean overlap = one.fetch().answeredAt() < other.heldUntil()
                    && other.fetch().answeredAt() < one.heldUntil();
            require(!overlap, "a record is held by two workers in one term", both);
            require(one.count() != other.count(), "a delivery count is given twice in one term", both);
        }
        if (one.isConfirmed(RELEASE) && other.count() > one.count()) {
            long pause = other.fetch().answeredAt() - one.acknowledgedAt();
            require(
                    pause + ROUNDING_NANOS >= retryPause.toNanos(),
                    "a released record comes before its pause ends",
                    both);
        } else if (one.isConfirmed(RELEASE)) {
            require(!isFetchedAfterTheAnswer, "a confirmed release is not counted", both);
        }
    }

    private static boolean isFinished(Delivery delivery) {
        return delivery.isConfirmed(ACCEPT) || delivery.isConfirmed(REJECT);
    }

    private static void checkEnd(Place place, List<Delivery> deliveries, boolean isDead) {
        if (isDead) {
            require(
                    deliveries.stream().noneMatch(each -> each.isConfirmed(ACCEPT)),
                    "an accepted record is a dead letter",
                    deliveries);
        } else {
            require(
                    deliveries.stream().noneMatch(each -> each.isConfirmed(REJECT)),
                    "a rejected record is no dead letter",
                    deliveries);
            require(
                    deliveries.stream().anyMatch(each -> each.mayBe(ACCEPT)),
                    "a record is neither accepted nor a dead letter, " + place,
                    deliveries);
        }
    }

    private static void require(boolean holds, String otherwise, List<Delivery> evidence) {
        if (!holds) {
            throw new Violation(otherwise + ": " + evidence);
        }
    }
}
