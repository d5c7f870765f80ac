package io.gokafka.broker.partition.write;

import io.gokafka.api.record.Compression;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RewrittenBatch;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.common.topic.KeyStamp;

/** Validates a produced batch, with the errors that Apache Kafka gives. {@link RecordRules} checks the records. */
public final class BatchRules {
    private BatchRules() {}

    /**
     * Validates a batch and returns the batch to append, with its actual maximum timestamp and the topic's compression. May block until a
     * {@link ProducedRecords} thread is free.
     *
     * @param now the current time, in epoch milliseconds
     * @param topic the key by which those threads are shared fairly
     * @throws RequestException if the batch is invalid
     */
    public static RecordBatch check(RecordBatch batch, TopicConfig config, long now, String topic) {
        checkBytes(batch, config);
        checkKind(batch, config);
        checkCounts(batch);
        checkProducer(batch);
        try {
            return checkRecords(batch, config, now, topic);
        } catch (InvalidBatchException.TooLarge e) {
            throw new RequestException(
                    ErrorCode.RECORD_TOO_LARGE, e.getMessage() + ": send smaller batches (batch.size)");
        } catch (InvalidBatchException e) {
            throw invalid("cannot parse the records in the batch: " + e.getMessage());
        }
    }

    private static RecordBatch checkRecords(RecordBatch batch, TopicConfig config, long now, String topic) {
        RecordRules rules = new RecordRules(batch, config, now);
        Compression wanted = config.compression().type().orElse(batch.compression());
        ProducedRecords produced = new ProducedRecords(topic, batch);
        if (wanted == batch.compression() && produced.check(rules::check)) {
            return batch;
        }
        return produced.rewrite(
                config.compression().isSlow(wanted), records -> rewrite(records, rules.check(records), wanted, config));
    }

    private static RecordBatch rewrite(RawRecords records, boolean isNumbered, Compression wanted, TopicConfig config) {
        if (!isNumbered && records.sizeInBytes() > ProducedRecords.MEDIUM_BYTES) {
            throw invalid(
                    "the record offsets in the batch are not consecutive from 0, and the batch is too large to renumber");
        }
        if (wanted == Compression.NONE) {
            checkStoredSize(RecordBatch.HEADER_SIZE + records.sizeInBytes(), config);
        }
        int level = config.compression().levelOf(wanted);
        RecordBatch rewritten = isNumbered
                ? RewrittenBatch.compressed(records, wanted, level)
                : RewrittenBatch.renumbered(records, wanted, level);
        checkStoredSize(rewritten.sizeInBytes(), config);
        return rewritten;
    }

    private static void checkStoredSize(int bytes, TopicConfig config) {
        if (bytes > config.maxBatchBytes()) {
            throw new RequestException(
                    ErrorCode.RECORD_TOO_LARGE,
                    "the batch is " + bytes
                            + " bytes after applying the topic's compression.type, which exceeds the limit of "
                            + config.maxBatchBytes() + " (max.message.bytes)");
        }
    }

    private static void checkBytes(RecordBatch batch, TopicConfig config) {
        if (batch.sizeInBytes() > config.maxBatchBytes()) {
            throw new RequestException(
                    ErrorCode.RECORD_TOO_LARGE,
                    "the batch is " + batch.sizeInBytes() + " bytes, which exceeds the limit of "
                            + config.maxBatchBytes()
                            + " (max-record-bytes, or the topic's max.message.bytes)"
                            + "; the hard limit is 32 MiB");
        }
        if (!batch.crcMatches()) {
            throw new RequestException(
                    ErrorCode.CORRUPT_BATCH, "batch checksum mismatch: the data was corrupted in transit");
        }
    }

    private static void checkKind(RecordBatch batch, TopicConfig config) {
        if (config.timestamps().logAppendTime() && batch.isLogAppendTime()) {
            throw new RequestException(
                    ErrorCode.INVALID_TIMESTAMP,
                    "the log append time is set by the broker and must not be set by a producer");
        }
        if (batch.isControl()) {
            throw invalid("clients cannot produce control batches");
        }
    }

    private static void checkCounts(RecordBatch batch) {
        int count = batch.recordCount();
        if (count <= 0) {
            throw invalid("batch has " + count + " records");
        }
        if (batch.lastOffsetDelta() != count - 1) {
            throw invalid("batch has " + count + " records but spans " + (batch.lastOffsetDelta() + 1L) + " offsets");
        }
    }

    private static void checkProducer(RecordBatch batch) {
        boolean idempotent = batch.producerId() != RecordBatch.NO_PRODUCER_ID;
        if (batch.isTransactional() && !idempotent) {
            throw invalid("a transactional batch must have a producer ID");
        }
        boolean hasKey = KeyStamp.isOn(batch) && !batch.isTransactional();
        if (idempotent
                && ((batch.producerId() < 0 && !hasKey) || batch.producerEpoch() < 0 || batch.baseSequence() < 0)) {
            throw invalid("producer ID, epoch and sequence must be all non-negative or all absent, but are "
                    + batch.producerId() + ", " + batch.producerEpoch() + " and " + batch.baseSequence());
        }
    }

    private static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_RECORD, message);
    }
}
