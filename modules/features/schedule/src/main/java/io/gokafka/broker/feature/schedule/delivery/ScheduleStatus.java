package io.gokafka.broker.feature.schedule.delivery;

import io.gokafka.api.TopicPartition;
import java.time.Duration;

/**
 * A partition of a schedule topic, as its leader sees it.
 *
 * @param delivered how many records this broker has delivered since its election
 * @param lateness how long the earliest pending record has been due
 * @param problem why records are blocked, with the remedy; empty if all is well
 * @param isReadOnlyCopy whether the topic is being mirrored or restored, and so is not meant to deliver
 */
public record ScheduleStatus(
        TopicPartition partition,
        long waiting,
        long delivered,
        Duration lateness,
        String problem,
        boolean isReadOnlyCopy) {
    /** Whether delivery is waiting for an operator. */
    public boolean isBlocked() {
        return !isReadOnlyCopy && !problem.isEmpty() && (waiting > 0 || lateness.isPositive());
    }
}
