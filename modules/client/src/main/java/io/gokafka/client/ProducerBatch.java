package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Compression;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.RewrittenBatch;
import io.gokafka.common.time.Deadline;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * Records for one partition that are sent together, with the same boundaries on every retry.
 *
 * <p><b>Threading.</b> Guarded by the queue's lock while records are added. After that it belongs to the partition's sender, except for the
 * attempt and its outcome, which the lock always guards.
 */
final class ProducerBatch {
    private final RecordBatchBuilder builder;
    private final int limit;
    private final Compression compression;
    private final Deadline deadline;
    private final long createdAt = System.nanoTime();
    private final List<CompletableFuture<RecordMetadata>> futures = new ArrayList<>();
    private final CountDownLatch settled = new CountDownLatch(1);
    private long[] timestamps = new long[16];
    private long charged;

    /** The encoded batch. Each attempt gets a copy, because a broker takes ownership of the bytes. */
    private @Nullable RecordBatch encoded;

    private boolean numbered;
    private int topic = -1;
    private boolean uncertain;
    private int attemptsNeverSent;
    private int attempts;
    private int refusals;
    private @Nullable AppendOutcome answer;

    /** Creates an empty batch with a size limit in bytes. */
    ProducerBatch(int capacity, int limit, Compression compression, Deadline deadline) {
        this.compression = compression;
        this.builder = new RecordBatchBuilder(capacity);
        this.limit = limit;
        this.deadline = deadline;
    }

    boolean hasRoomFor(int bytes) {
        return builder.sizeInBytes() + bytes <= limit;
    }

    CompletableFuture<RecordMetadata> append(ProducerRecord record, long timestamp, int charge) {
        builder.append(timestamp, record.key(), record.value(), record.headers());
        if (futures.size() == timestamps.length) {
            timestamps = Arrays.copyOf(timestamps, futures.size() * 2);
        }
        timestamps[futures.size()] = timestamp;
        charged += charge;
        CompletableFuture<RecordMetadata> future = new CompletableFuture<>();
        futures.add(future);
        return future;
    }

    int count() {
        return futures.size();
    }

    int sizeInBytes() {
        return builder.sizeInBytes();
    }

    /** The bytes charged to the producer's buffer. */
    long charged() {
        return charged;
    }

    Deadline deadline() {
        return deadline;
    }

    /** The {@link System#nanoTime} of its first record. */
    long createdAt() {
        return createdAt;
    }

    // ---- encoding, for the sender

    boolean isNumbered() {
        return numbered;
    }

    /** Assigns or replaces its producer identity and sequence number for a topic's log. */
    void number(long producerId, short epoch, int sequence, int topicIndex, boolean transactional) {
        RecordBatchBuilder source = encoded == null ? builder : rebuilt(encoded);
        source.producer(producerId, epoch, sequence);
        if (transactional) {
            source.transactional();
        }
        encoded = RewrittenBatch.compressedIfSmaller(source.build(), compression);
        numbered = true;
        topic = topicIndex;
        uncertain = false; // a batch is only renumbered when it is known not to be in the log
        refusals = 0;
    }

    /** The index of the topic, among those that have had the name, that it was numbered for; -1 if unknown. */
    int topic() {
        return topic;
    }

    /** A copy of the bytes, for one attempt. */
    RecordBatch copy() {
        if (encoded == null) {
            encoded = RewrittenBatch.compressedIfSmaller(builder.build(), compression); // without a producer identity
        }
        ByteBuffer copy = ByteBuffer.allocate(encoded.sizeInBytes()).put(encoded.buffer());
        return RecordBatch.at(copy.flip());
    }

    /** Whether a failed attempt may nevertheless have taken effect. */
    boolean isUncertain() {
        return uncertain;
    }

    /** False if the transport reported every attempt as unsent. Used only in messages. */
    boolean mayHaveBeenSent() {
        return attemptsNeverSent < attempts;
    }

    /** Counts a rejection of its sequence number, and returns the total so far. */
    int refused() {
        return ++refusals;
    }

    /** Completes the futures, with the records starting at this position. */
    void succeed(TopicPartition partition, AppendOutcome.Appended appended) {
        for (int i = 0; i < futures.size(); i++) {
            long offset = appended.baseOffset() < 0 ? -1 : appended.baseOffset() + i;
            long timestamp = appended.appendTime() < 0 ? timestamps[i] : appended.appendTime();
            futures.get(i).complete(new RecordMetadata(partition, offset, timestamp));
        }
        settled.countDown();
    }

    /** Fails the futures. */
    void fail(RuntimeException failure) {
        futures.forEach(future -> future.completeExceptionally(failure));
        settled.countDown();
    }

    /** Opens once all futures are completed. */
    CountDownLatch settled() {
        return settled;
    }

    // ---- the current attempt, under the queue's lock

    /** Starts an attempt, and returns its number. */
    int begin() {
        answer = null;
        return ++attempts;
    }

    /** The number of attempts so far, which is also the number of the last one. */
    int attempts() {
        return attempts;
    }

    /** Records an attempt's outcome, ignoring duplicates and those of earlier attempts. */
    boolean answered(int attempt, AppendOutcome outcome) {
        if (attempt != attempts || answer != null) {
            return false;
        }
        answer = outcome;
        uncertain |= outcome instanceof AppendOutcome.Failed failed && failed.uncertain();
        if (outcome instanceof AppendOutcome.Failed failed && failed.wasNeverSent()) {
            attemptsNeverSent++;
        }
        return true;
    }

    /** The outcome of the last attempt, once it is known. */
    Optional<AppendOutcome> answer() {
        return Optional.ofNullable(answer);
    }

    boolean isAppended() {
        return answer instanceof AppendOutcome.Appended;
    }

    private static RecordBatchBuilder rebuilt(RecordBatch batch) {
        RecordBatchBuilder builder = new RecordBatchBuilder(batch.sizeInBytes());
        for (Record record : batch.records()) {
            builder.append(record.timestamp(), record.key(), record.value(), record.headers());
        }
        return builder;
    }
}
