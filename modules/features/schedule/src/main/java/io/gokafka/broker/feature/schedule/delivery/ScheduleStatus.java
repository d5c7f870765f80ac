package io.gokafka.broker.feature.schedule.delivery;

import io.gokafka.api.TopicPartition;
import java.time.Duration;

/**
 * A partition of a schedule topic, as its leader sees it.
 *
 * @param delivered how many records this broker has delivered since its election
 * @param lateness for how long the earliest waiting record has been due
 * @param problem why records wait, with the remedy; empty when all is well
 * @param isCopy whether the topic is a read-only copy, which is meant to deliver nothing
 */
public record ScheduleStatus(
        TopicPartition partition, long waiting, long delivered, Duration lateness, String problem, boolean isCopy) {
    /** Whether records wait for an operator. */
    public boolean isBlocked() {
        return !isCopy && !problem.isEmpty() && (waiting > 0 || lateness.isPositive());
    }
}
