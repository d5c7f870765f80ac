package io.gokafka.broker.partition.read;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.partition.state.LogView;
import io.gokafka.broker.thread.WakeUp;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.broker.tier.TieredReads;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Reads the records of one partition that are below its local start offset. The end of a download wakes the watchers of the high watermark.
 *
 * <p>Errors: those of {@link TieredReads}; {@code OFFSET_OUT_OF_RANGE} only for an offset that was deleted. Threading: safe for use by several
 * threads.
 */
public final class TierReader {
    /** What a read has found. */
    sealed interface Read {}

    /** The chunk is not in memory. */
    record Loading() implements Read {}

    record Batches(TieredSlice slice) implements Read {}

    /** There is no record up to an offset, which is at least the local start offset or the read's limit. */
    record Gap(long end) implements Read {}

    private static final int MAX_TIMESTAMPS = 16;

    private final Replica replica;
    private final LogView view;
    private final TieredReads reads;
    private final int partition;
    private final AtomicLong wakeUps = new AtomicLong();
    private final Runnable wake = this::wake;

    /** Cached results of {@link #timestampNear} by offset, because a stalled queue keeps asking for the same one. */
    private final Map<Long, Long> timestamps = new ConcurrentHashMap<>();

    public TierReader(Replica replica, LogView view, TieredReads reads, int partition) {
        this.replica = replica;
        this.view = view;
        this.reads = reads;
        this.partition = partition;
    }

    public TierLog log() {
        return TierLog.of(replica.id(), partition);
    }

    private void wake() {
        wakeUps.incrementAndGet();
        replica.highWatermark().wakeAll();
    }

    /** A count that grows whenever a download has ended. */
    public long wakeUps() {
        return wakeUps.get();
    }

    /** Reads from the first batch that has a record at an offset or later, up to a limit; at least one batch. Does not wait. */
    Read read(long offset, long limit, int maxBytes, TieredReads.Need need) {
        long at = offset;
        while (at < Math.min(limit, view.localStart())) {
            Optional<TieredReads.Chunk> loaded = chunk(at, need);
            if (loaded.isEmpty()) {
                return new Loading();
            }
            TieredReads.Chunk chunk = loaded.get();
            Optional<TieredSlice> slice = Optional.empty();
            try {
                slice = cut(chunk, at, limit, maxBytes);
            } finally {
                if (slice.isEmpty()) {
                    chunk.close();
                }
            }
            if (slice.isPresent()) {
                return new Batches(slice.get());
            }
            at = chunk.end();
        }
        return new Gap(at);
    }

    private static Optional<TieredSlice> cut(TieredReads.Chunk chunk, long offset, long limit, int maxBytes) {
        int position = 0;
        int size = 0;
        long from = offset;
        long end = offset;
        for (RecordBatch batch : RecordBatches.in(chunk.batches())) {
            if (size == 0
                    && (batch.nextOffset() <= offset
                            || (batch.baseOffset() < offset && !NextRecord.hasRecord(batch, offset)))) {
                position += batch.sizeInBytes();
                continue;
            }
            if (batch.nextOffset() > limit || (size > 0 && batch.sizeInBytes() > maxBytes - size)) {
                break;
            }
            from = Math.min(from, batch.baseOffset());
            end = batch.nextOffset();
            size += batch.sizeInBytes();
        }
        return size == 0 ? Optional.empty() : Optional.of(new TieredSlice(chunk, position, size, from, end));
    }

    /** Called when a slice is handed to a reader. If it reaches the end of its chunk, starts reading ahead. */
    void delivered(TieredSlice slice) {
        if (slice.end() >= slice.chunk().end()) {
            slice.chunk().finish();
            reads.readAhead(log(), view.tier().from(slice.end()), slice.chunk(), view.localStart());
        }
    }

    /** See {@link PartitionReader#timestampNear}. The timestamp of a merged object may be days later than that of its first batch. */
    long timestampNear(long offset) {
        long ofObject = objectAt(offset).maxRecordTimestamp();
        try {
            if (!timestamps.containsKey(offset)
                    && read(offset, Long.MAX_VALUE, 1, TieredReads.Need.OPTIONAL)
                            instanceof Batches(TieredSlice slice)) {
                try (slice) {
                    if (timestamps.size() >= MAX_TIMESTAMPS) {
                        timestamps.clear();
                    }
                    ByteBuffer batch = slice.chunk().batches().slice(slice.start(), slice.size());
                    timestamps.put(offset, RecordBatch.at(batch).maxTimestamp());
                    slice.chunk().finish();
                }
            }
        } catch (RequestException _) {
            // Tiered storage reports the failed download.
        }
        return timestamps.getOrDefault(offset, ofObject);
    }

    /** The chunk that contains an offset; empty while it is being downloaded. */
    Optional<TieredReads.Chunk> chunk(long offset, TieredReads.Need need) {
        return reads.chunk(log(), objectAt(offset), offset, need, wake);
    }

    /** See {@link TieredReads#firstAtTime}. Waits as {@link #await}. */
    long firstAtTime(TieredObject object, long offset, long timestamp) {
        return await(() -> reads.firstAtTime(log(), object, offset, timestamp, wake).stream()
                .boxed()
                .findAny());
    }

    /** The listed object that contains an offset, which must be below the local start offset. */
    TieredObject objectAt(long offset) {
        List<TieredObject> objects = view.tier().from(offset);
        if (!objects.isEmpty() && objects.getFirst().from() <= offset) {
            return objects.getFirst();
        }
        throw offset < view.committedLogStart()
                ? new RequestException(
                        ErrorCode.OFFSET_OUT_OF_RANGE, "offset " + offset + " is out of range: the record was deleted")
                : new RequestException(
                        ErrorCode.NO_LEADER, "this replica cannot locate offset " + offset + "; try again");
    }

    /** Repeats an attempt after each download. Throws {@link #stillLoading} after {@link TieredReads#DOWNLOAD_TIMEOUT}. */
    <T> T await(Supplier<Optional<T>> attempt) {
        return await(TieredReads.DOWNLOAD_TIMEOUT, attempt);
    }

    <T> T await(Duration timeout, Supplier<Optional<T>> attempt) {
        long deadline = System.nanoTime() + timeout.toNanos();
        WakeUp wakeUp = new WakeUp();
        Runnable watcher = wakeUp::wake;
        replica.highWatermark().add(watcher);
        try {
            do {
                wakeUp.reset();
                Optional<T> result = attempt.get();
                if (result.isPresent()) {
                    return result.get();
                }
            } while (deadline - System.nanoTime() > 0 && wakeUp.await(deadline));
            throw stillLoading();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(ErrorCode.UNAVAILABLE, "the broker stopped processing the request");
        } finally {
            replica.highWatermark().remove(watcher);
        }
    }

    static RequestException stillLoading() {
        return new RequestException(
                ErrorCode.OVERLOADED, "the records are still being fetched from the object store; try again");
    }
}
