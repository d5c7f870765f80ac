package io.gokafka.broker.partition;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.topic.TopicConfig;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks a batch before the leader appends the batch. Only the partitions of topics with {@link TopicConfig#checked} settings call the check.
 *
 * <p>Threading: safe for use by several threads. Blocks the producer's thread, which keeps the order of that producer's batches.
 */
@FunctionalInterface
public interface AppendCheck {
    /** Of a broker without features. */
    AppendCheck NONE = bySetting(Map.of());

    /**
     * Returns when the topic takes all records.
     *
     * @param timeout how long the producer waits for its answer
     * @throws RequestException {@code INVALID_RECORD} that names the records; a retriable code when the check cannot decide now
     */
    void check(TopicPartition partition, TopicConfig config, RecordBatch batch, Duration timeout);

    /** Runs the checks of a topic's settings, each check once. A setting without a check refuses every batch. */
    static AppendCheck bySetting(Map<String, AppendCheck> checks) {
        return (partition, config, batch, timeout) -> {
            Set<AppendCheck> needed = new LinkedHashSet<>();
            for (String setting : config.checked().keySet()) {
                AppendCheck check = checks.get(setting);
                if (check == null) {
                    throw new RequestException(
                            ErrorCode.UNSUPPORTED,
                            "topic '" + partition.topic() + "' has the setting " + setting
                                    + ", and no feature of this broker checks records for that setting: delete the setting, or start the broker with all features");
                }
                needed.add(check);
            }
            try {
                needed.forEach(check -> check.check(partition, config, batch, timeout));
            } catch (LinkageError e) { // would end the connection, which also carries other topics
                throw new RequestException(
                        ErrorCode.UNSUPPORTED,
                        "a feature cannot check the records of topic '" + partition.topic() + "': " + e
                                + "; build the feature for this version of gokafka, or delete its setting from the topic");
            }
        };
    }
}
