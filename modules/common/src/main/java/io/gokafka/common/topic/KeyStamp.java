package io.gokafka.common.topic;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import java.time.Duration;

/**
 * An idempotency key as a batch carries it, in the header fields that otherwise identify an idempotent producer. The key is therefore
 * replicated atomically with its records. Its ID is negative, which no producer's is, so Kafka clients see a batch without a producer. See
 * {@code docs/development/idempotency-keys.md}.
 *
 * @param id identifies the key; see {@link #idOf}
 * @param fingerprint a hash of the whole request, not negative
 * @param partitions in a request's anchor batch, the partition count that the request was routed with; 0 in its other batches
 */
public record KeyStamp(long id, int fingerprint, int partitions) {
    /** How long after a request's first attempt a retry is certain to be recognized. */
    public static final Duration WINDOW = Duration.ofMinutes(5);

    /** How far a stamped batch's timestamp may be from its leader's clock. */
    public static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(30);

    /** How long after its batch's timestamp a key must be kept. */
    public static final Duration KEPT = WINDOW.plus(CLOCK_TOLERANCE);

    /** The two highest bits of an ID. Small negative numbers, which a faulty producer might send, stay invalid. */
    private static final long TAG = 0b10;

    private static final int HASH_BITS = Long.SIZE - 2;

    /**
     * What a sealed partition knows about a key.
     *
     * @param partitions the partition count in the key's anchor batch; 0 if the partition has no such batch
     * @param hasOlderAnchors whether the partition remembers any anchor batch with a lower count than the seal's. Once false, it stays so
     */
    public record Lookup(int partitions, boolean hasOlderAnchors) {}

    /** The ID for a key's hash, of which it keeps 62 bits. */
    public static long idOf(long hash) {
        return TAG << HASH_BITS | hash >>> 2;
    }

    /** Whether a batch has a stamp. */
    public static boolean isOn(RecordBatch batch) {
        return batch.producerId() >>> HASH_BITS == TAG;
    }

    /** The stamp of a batch that {@linkplain #isOn has one}. */
    public static KeyStamp of(RecordBatch batch) {
        return new KeyStamp(batch.producerId(), batch.baseSequence(), batch.producerEpoch());
    }

    /** Stamps a batch. Its first record's timestamp must be the current time. */
    public RecordBatchBuilder putOn(RecordBatchBuilder batch) {
        return batch.producer(id, (short) partitions, fingerprint);
    }
}
