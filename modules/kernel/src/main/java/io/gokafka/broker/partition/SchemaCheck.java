package io.gokafka.broker.partition;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.topic.SchemaDemands;
import java.time.Duration;

/**
 * Checks the schema ids of a batch before the leader appends the batch. Only the partitions of topics that demand a schema id call the check.
 *
 * <p>Threading: safe for use by several threads. Blocks the producer's thread, which keeps the order of that producer's batches.
 */
@FunctionalInterface
public interface SchemaCheck {
    /** For a broker that runs without a schema registry. Such a broker must not append records that nobody has checked. */
    SchemaCheck NONE = (topic, demands, batch, patience) -> {
        throw new RequestException(
                ErrorCode.UNSUPPORTED,
                "topic '" + topic + "' demands schema ids, and this broker runs without a schema registry");
    };

    /**
     * Returns when all records meet the demands.
     *
     * @param patience how long the producer waits for its answer
     * @throws RequestException {@code INVALID_RECORD} that names the records; a retriable code when the registry does not answer
     */
    void check(String topic, SchemaDemands demands, RecordBatch batch, Duration patience);
}
