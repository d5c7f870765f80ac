package io.gokafka.client;

import io.gokafka.api.record.Compression;
import io.gokafka.api.record.RecordCodecs;
import io.gokafka.api.request.Acks;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * How a producer batches, waits and retries. Immutable.
 *
 * {@snippet :
 * ProducerConfig config = ProducerConfig.defaults().withAcks(Acks.LEADER).withLinger(Duration.ofMillis(5));
 * }
 *
 * @param acks when a record counts as sent; with {@link Acks#NONE} nothing is retried and records may be lost
 * @param linger how long a batch waits for more records while other batches are in flight, 0 or more; if none are, a record is sent
 *     immediately
 * @param batchSize the size at which a batch is full, 1 KiB to 16 MiB; a larger record gets its own batch
 * @param deliveryTimeout how long after {@code send} a record is retried before its future fails, greater than 0
 * @param bufferMemory the maximum bytes of unsent and unacknowledged records, at least {@code maxRecordBytes}; beyond it, {@code send}
 *     blocks
 * @param maxInFlight the maximum unacknowledged batches per partition, 1 to 5, since brokers deduplicate only a producer's last five
 * @param maxRecordBytes the maximum size of a record's key, value and headers, 1 or more; the topic may allow less
 * @param compression the codec for batches; a batch that would not shrink is sent uncompressed. The sizes above apply before compression. A
 *     codec that cannot be loaded is rejected with {@link io.gokafka.api.record.InvalidBatchException}
 */
public record ProducerConfig(
        Acks acks,
        Duration linger,
        int batchSize,
        Duration deliveryTimeout,
        long bufferMemory,
        int maxInFlight,
        int maxRecordBytes,
        Compression compression) {
    public ProducerConfig {
        Require.notNegative("linger", linger);
        Require.inRange("batchSize", batchSize, 1 << 10, 1 << 24);
        Require.positive("deliveryTimeout", deliveryTimeout);
        Require.inRange("maxRecordBytes", maxRecordBytes, 1, 1 << 30);
        Require.inRange("bufferMemory", bufferMemory, maxRecordBytes, Long.MAX_VALUE);
        Require.inRange("maxInFlight", maxInFlight, 1, 5);
        // A missing codec must fail here rather than on a sender thread.
        var _ = RecordCodecs.compress(compression, ByteBuffer.allocate(1));
    }

    /**
     * The defaults: {@link Acks#ALL}, a linger of 2 ms, 256 KiB batches, a delivery timeout of 2 minutes, a 32 MiB buffer and 5 batches in
     * flight per partition. Records may be as large as the buffer, since the broker enforces each topic's {@code max.message.bytes}.
     */
    public static ProducerConfig defaults() {
        return new ProducerConfig(
                Acks.ALL,
                Duration.ofMillis(2),
                256 << 10,
                Duration.ofMinutes(2),
                32L << 20,
                5,
                32 << 20,
                Compression.NONE);
    }

    /** A copy with a different acknowledgement level. */
    public ProducerConfig withAcks(Acks level) {
        return new ProducerConfig(
                level, linger, batchSize, deliveryTimeout, bufferMemory, maxInFlight, maxRecordBytes, compression);
    }

    /** A copy with a different linger time. */
    public ProducerConfig withLinger(Duration time) {
        return new ProducerConfig(
                acks, time, batchSize, deliveryTimeout, bufferMemory, maxInFlight, maxRecordBytes, compression);
    }

    /** A copy with a different batch size, in bytes. */
    public ProducerConfig withBatchSize(int bytes) {
        return new ProducerConfig(
                acks, linger, bytes, deliveryTimeout, bufferMemory, maxInFlight, maxRecordBytes, compression);
    }

    /** A copy with a different delivery timeout. */
    public ProducerConfig withDeliveryTimeout(Duration timeout) {
        return new ProducerConfig(
                acks, linger, batchSize, timeout, bufferMemory, maxInFlight, maxRecordBytes, compression);
    }

    /** A copy with a different buffer size, in bytes, which also caps the record size. */
    public ProducerConfig withBufferMemory(long bytes) {
        int largest = Math.clamp(bytes, 1, maxRecordBytes);
        return new ProducerConfig(acks, linger, batchSize, deliveryTimeout, bytes, maxInFlight, largest, compression);
    }

    /** A copy with a different maximum number of batches in flight per partition. */
    public ProducerConfig withMaxInFlight(int batches) {
        return new ProducerConfig(
                acks, linger, batchSize, deliveryTimeout, bufferMemory, batches, maxRecordBytes, compression);
    }

    /** A copy with a different maximum record size, in bytes. */
    public ProducerConfig withMaxRecordBytes(int bytes) {
        return new ProducerConfig(
                acks, linger, batchSize, deliveryTimeout, bufferMemory, maxInFlight, bytes, compression);
    }

    /** A copy with a different compression codec. The default is {@link Compression#NONE}. */
    public ProducerConfig withCompression(Compression codec) {
        return new ProducerConfig(
                acks, linger, batchSize, deliveryTimeout, bufferMemory, maxInFlight, maxRecordBytes, codec);
    }
}
