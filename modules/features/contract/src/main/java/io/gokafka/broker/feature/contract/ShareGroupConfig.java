package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.Isolation;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings that hold for one share group: the group's own values over the broker's defaults. {@link ShareSettings#configOf} makes it.
 *
 * @param sessionTimeout a member without a heartbeat for this long is removed
 * @param heartbeatInterval how often members send a heartbeat
 * @param recordLockDuration how long a member holds an acquired record
 * @param deliveryCountLimit how often a record is delivered at most; 2 or more
 * @param maxRecordLocks the most records of one partition that are in flight
 * @param autoOffsetReset where the group starts in a partition without stored state
 * @param isolation which records of transactions the group gets
 * @param renewEnabled whether members may renew their locks
 * @param retryBackoff the pause after a record's first failed delivery; zero for none
 * @param maxRetryBackoff the longest pause
 * @param deadLetterTopic the group's dead-letter topic. The topic may not exist, or may refuse dead letters: see
 *     {@link ShareSettings#deadLetterProblem}
 * @param deadLetterCopiesRecord whether a dead letter has the record's key and value, and not only the headers that locate the record
 * @param isOrderedByKey whether a record waits until the earlier records of its key are finished or dead
 */
public record ShareGroupConfig(
        Duration sessionTimeout,
        Duration heartbeatInterval,
        Duration recordLockDuration,
        int deliveryCountLimit,
        int maxRecordLocks,
        OffsetReset autoOffsetReset,
        Isolation isolation,
        boolean renewEnabled,
        Duration retryBackoff,
        Duration maxRetryBackoff,
        Optional<String> deadLetterTopic,
        boolean deadLetterCopiesRecord,
        boolean isOrderedByKey) {
    /** The same settings with another isolation level. */
    public ShareGroupConfig withIsolation(Isolation level) {
        return level == isolation
                ? this
                : new ShareGroupConfig(
                        sessionTimeout,
                        heartbeatInterval,
                        recordLockDuration,
                        deliveryCountLimit,
                        maxRecordLocks,
                        autoOffsetReset,
                        level,
                        renewEnabled,
                        retryBackoff,
                        maxRetryBackoff,
                        deadLetterTopic,
                        deadLetterCopiesRecord,
                        isOrderedByKey);
    }

    /** Where a group starts in a partition without stored state. */
    public sealed interface OffsetReset {
        /** At the start of the log. */
        record Earliest() implements OffsetReset {}

        /** At the end of the log. */
        record Latest() implements OffsetReset {}

        /**
         * At the first record that is no older than {@code age}.
         *
         * @param age zero or more; fits a long in milliseconds
         */
        record ByDuration(Duration age) implements OffsetReset {}
    }

    /**
     * The pause before a record's next delivery. The pause doubles with each delivery, up to {@link #maxRetryBackoff}.
     *
     * @param deliveryCount how often the record was delivered so far; 1 or more
     */
    public Duration backoffAfter(int deliveryCount) {
        Duration pause = retryBackoff.multipliedBy(1L << Math.clamp(deliveryCount - 1L, 0, 30));
        return pause.compareTo(maxRetryBackoff) < 0 ? pause : maxRetryBackoff;
    }
}
