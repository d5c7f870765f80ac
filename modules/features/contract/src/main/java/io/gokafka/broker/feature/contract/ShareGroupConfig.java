package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.Isolation;
import java.time.Duration;
import java.util.Optional;

/**
 * The effective settings of one share group: its own values over the broker's defaults. Created by {@link ShareSettings#configOf}.
 *
 * @param sessionTimeout a member that sends no heartbeat for this long is removed
 * @param heartbeatInterval how often members send a heartbeat
 * @param recordLockDuration how long a member holds an acquired record
 * @param deliveryCountLimit the maximum number of deliveries of a record; at least 2
 * @param maxRecordLocks the maximum number of in-flight records per partition
 * @param autoOffsetReset where the group starts in a partition without stored state
 * @param isolation which transactional records the group receives
 * @param renewEnabled whether members may renew their locks
 * @param retryBackoff the backoff after a record's first failed delivery; zero for none
 * @param maxRetryBackoff the maximum backoff
 * @param deadLetterTopic the group's dead-letter topic, which may not exist or may reject dead letters; see {@link
 *     ShareSettings#deadLetterProblem}
 * @param deadLetterCopiesRecord whether a dead letter includes the record's key and value, as well as the headers that locate it
 * @param isOrderedByKey whether a record waits until the earlier records with its key are finished or dead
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
         * @param age not negative; must fit in a long as milliseconds
         */
        record ByDuration(Duration age) implements OffsetReset {}
    }

    /**
     * The backoff before a record's next delivery, which doubles each time up to {@link #maxRetryBackoff}.
     *
     * @param deliveryCount the number of deliveries so far; at least 1
     */
    public Duration backoffAfter(int deliveryCount) {
        Duration pause = retryBackoff.multipliedBy(1L << Math.clamp(deliveryCount - 1L, 0, 30));
        return pause.compareTo(maxRetryBackoff) < 0 ? pause : maxRetryBackoff;
    }
}
