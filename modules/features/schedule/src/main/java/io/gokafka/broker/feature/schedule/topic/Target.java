package io.gokafka.broker.feature.schedule.topic;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.write.AppendCheck;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.common.topic.Murmur2;
import java.time.Duration;
import java.util.Set;

/** The topic that receives a schedule topic's records, according to one metadata image. Thread-safe. */
public record Target(ClusterImage.Topic topic, TopicConfig config, AppendCheck checks) {
    /** The errors with which a topic rejects a record because of its content. */
    public static final Set<ErrorCode> REJECTIONS = Set.of(ErrorCode.INVALID_RECORD, ErrorCode.RECORD_TOO_LARGE);

    /** The partition of a {@linkplain ScheduleHeaders#delivered delivered} record. */
    public int partitionOf(Record record) {
        byte[] key = record.key();
        return key == null
                ? Math.floorMod(record.offset(), topic.partitionCount())
                : Murmur2.partition(key, topic.partitionCount());
    }

    /**
     * Checks that the target accepts a delivered record. May query the schema registry.
     *
     * @throws RequestException one of {@link #REJECTIONS}; another code if the check cannot decide now
     */
    public void check(Record record, Duration timeout) {
        if (record.key() == null && config.cleanup().compacts()) {
            throw new RequestException(
                    ErrorCode.INVALID_RECORD,
                    "the target '" + topic.name() + "' is compacted and requires a key; set the deliver-key header");
        }
        boolean surelyFits =
                RecordBatch.HEADER_SIZE + RecordBatchBuilder.sizeOf(record.key(), record.value(), record.headers())
                        <= config.maxBatchBytes();
        if (surelyFits && config.checked().isEmpty()) {
            return;
        }
        RecordBatch batch =
                RecordBatchBuilder.single(record.timestamp(), record.key(), record.value(), record.headers());
        if (batch.sizeInBytes() > config.maxBatchBytes()) {
            throw new RequestException(
                    ErrorCode.RECORD_TOO_LARGE,
                    "the record is " + batch.sizeInBytes() + " bytes uncompressed, but the target '"
                            + topic.name() + "' allows at most " + config.maxBatchBytes()
                            + "; raise the target's max.message.bytes");
        }
        checks.check(new TopicPartition(topic.name(), partitionOf(record)), config, batch, timeout);
    }
}
