package io.gokafka.broker.feature.schedule.delivery;

import io.gokafka.api.TopicPartition;
import java.time.Duration;

/**
 * A partition of a schedule topic, as its leader sees it.
 *
 * @param delivered how many records this broker has delivered since its election
 * @param lateness how long the earliest pending record has been due
 * @param problem why records are blocked, with the remedy; empty if all is well
 * @param isCopy whether the topic is a read-only mirror, which is not meant to deliver
 */
public record ScheduleStatus(
        TopicPartition partition, long waiting, long delivered, Duration lateness, String problem, boolean isCopy) {
    /** Whether delivery is waiting for an operator. */
    public boolean isBlocked() {
        return !isCopy && !problem.isEmpty() && (waiting > 0 || lateness.isPositive());
    }
}
