package io.gokafka.broker.feature.share;

import io.gokafka.api.record.FilteredBatch;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.AbortedBatches;
import io.gokafka.api.request.Isolation;
import io.gokafka.broker.partition.read.Decompression;
import io.gokafka.broker.partition.read.LoadedBatches;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.partition.read.StoredBatches;
import io.gokafka.common.memory.MemoryBudget;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Reads individual jobs, and the keys of an ordered queue. Only for the fetch that holds the queue's read lock. Fails like {@link
 * PartitionReader#find}.
 */
final class JobReader {
    private static final int KEY_READ_BYTES = 128 << 10;

    /** A small batch may decompress to millions of records. */
    private static final int MAX_KEYS = 10_000;

    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    /** What the log has at the first of the wanted offsets. */
    sealed interface Selection {}

    /** Some of the wanted jobs, including the first, as a batch with no other records. */
    record Found(List<Long> offsets, RecordBatch batch) implements Selection {}

    /** The log has no record from the first wanted offset up to {@code last}. */
    record Deleted(long last) implements Selection {}

    private final PartitionReader reader;
    private final Isolation isolation;
    private final MemoryBudget memory;
    private final BatchCache cache;
    private final long owner;

    JobReader(PartitionReader reader, Isolation isolation, MemoryBudget memory, BatchCache cache) {
        this.reader = reader;
        this.isolation = isolation;
        this.memory = memory;
        this.cache = cache;
        this.owner = cache.newOwner();
    }

    /** The next jobs, starting at an offset. */
    List<KeyOrder.Stretch> keys(long from) {
        Optional<BatchCache.Unpacked> cached = cache.find(owner, from);
        if (cached.isPresent()) {
            return List.of(keysOf(cached.get().batch(), cached.get().from(from), from));
        }
        try (StoredBatches stored = reader.find(from, KEY_READ_BYTES, isolation);
                LoadedBatches loaded = stored.load(memory)) {
            return keysOf(loaded.batches(), new AbortedBatches(stored.aborted()), from);
        }
    }

    private static List<KeyOrder.Stretch> keysOf(Iterable<RecordBatch> batches, AbortedBatches aborted, long from) {
        List<KeyOrder.Stretch> stretches = new ArrayList<>();
        int jobs = 0;
        for (RecordBatch batch : batches) {
            boolean isAborted = aborted.contains(batch); // must see the markers too
            if (!batch.takesOffsets()) {
                continue;
            }
            if (isAborted || batch.isControl()) {
                stretches.add(new KeyOrder.Stretch(batch.baseOffset() - 1, List.of(), true));
                stretches.add(new KeyOrder.Stretch(batch.lastOffset(), List.of(), false));
            } else {
                stretches.add(Decompression.withRecords(batch, records -> keysOf(batch, records, from)));
                jobs += stretches.getLast().jobs().size();
            }
            if (jobs >= MAX_KEYS) {
                break; // also after a stretch that ends inside its batch
            }
        }
        return stretches;
    }

    private static KeyOrder.Stretch keysOf(RecordBatch batch, Iterable<RawRecord> records, long from) {
        List<KeyOrder.Job> jobs = new ArrayList<>();
        for (RawRecord record : records) {
            if (jobs.size() == MAX_KEYS) {
                return new KeyOrder.Stretch(record.offset() - 1, jobs, true);
            }
            if (record.offset() >= from) {
                jobs.add(new KeyOrder.Job(record.offset(), hash(record.key())));
            }
        }
        return new KeyOrder.Stretch(batch.lastOffset(), jobs, true);
    }

    /** FNV-1a. */
    private static OptionalLong hash(@Nullable ByteBuffer key) {
        if (key == null) {
            return OptionalLong.empty();
        }
        long hash = FNV_BASIS;
        while (key.hasRemaining()) {
            hash = (hash ^ (key.get() & 0xff)) * FNV_PRIME;
        }
        return OptionalLong.of(hash);
    }

    /**
     * Reads the wanted jobs from one batch. Empty if the first job cannot be read now.
     *
     * @param wanted offsets that {@link #keys} has returned; at least one
     * @param maxBytes the limit before compression, which the first job may exceed
     */
    Optional<Selection> select(NavigableSet<Long> wanted, long maxBytes) {
        long first = wanted.getFirst();
        Optional<BatchCache.Unpacked> cached = cache.find(owner, first);
        if (cached.isPresent()) {
            return Optional.of(select(cached.get().batch(), cached.get().from(first), wanted, maxBytes));
        }
        try (StoredBatches stored = reader.find(first, 1, isolation);
                LoadedBatches loaded = stored.load(memory)) {
            for (RecordBatch batch : loaded.batches()) {
                if (batch.takesOffsets() && batch.lastOffset() >= first) {
                    return Optional.of(selectAndCache(batch, wanted, maxBytes));
                }
            }
            return Optional.empty();
        }
    }

    private Selection selectAndCache(RecordBatch read, NavigableSet<Long> wanted, long maxBytes) {
        // A later batch may be aborted, and must stay out of the cache.
        if (read.baseOffset() > wanted.getFirst()) {
            return new Deleted(read.baseOffset() - 1);
        }
        RecordBatch batch = copyOf(read);
        return Decompression.withRecords(batch, records -> {
            cache.offer(owner, batch, records);
            return select(batch, records, wanted, maxBytes);
        });
    }

    private static Selection select(
            RecordBatch batch, Iterable<RawRecord> records, NavigableSet<Long> wanted, long maxBytes) {
        List<RawRecord> kept = new ArrayList<>();
        long bytes = RecordBatch.HEADER_SIZE;
        long next = wanted.getFirst();
        for (RawRecord record : records) {
            if (record.offset() < next) {
                continue;
            }
            if (record.offset() > next && kept.isEmpty()) {
                return new Deleted(record.offset() - 1);
            }
            bytes += record.bytes().remaining();
            if (record.offset() > next || (bytes > maxBytes && !kept.isEmpty())) {
                break;
            }
            kept.add(record);
            next = Objects.requireNonNullElse(wanted.higher(next), Long.MAX_VALUE);
            if (next > batch.lastOffset()) {
                break;
            }
        }
        return kept.isEmpty()
                ? new Deleted(batch.lastOffset())
                : new Found(kept.stream().map(RawRecord::offset).toList(), FilteredBatch.only(batch, kept));
    }

    /** A cached batch from tiered storage would keep its entire download on the heap. */
    private static RecordBatch copyOf(RecordBatch read) {
        return RecordBatch.at(
                ByteBuffer.allocate(read.sizeInBytes()).put(read.buffer()).flip());
    }

    /** Reads the log into a window, until the window is full or one read is used up. */
    void fill(JobWindow window) {
        Optional<BatchCache.Unpacked> cached = cache.find(owner, window.from());
        if (cached.isPresent()) {
            window.add(cached.get().batch(), cached.get().from(window.from()));
            return;
        }
        try (StoredBatches stored = reader.find(window.from(), window.bytesToRead(), isolation);
                LoadedBatches loaded = stored.load(memory)) {
            AbortedBatches aborted = new AbortedBatches(stored.aborted());
            for (RecordBatch batch : loaded.batches()) {
                boolean isAborted = aborted.contains(batch); // must see the markers too
                if (window.isFull()) {
                    break;
                } else if (batch.takesOffsets() && (isAborted || batch.isControl())) {
                    window.skip(batch);
                } else if (batch.takesOffsets()) {
                    unpack(copyOf(batch), window);
                }
            }
        }
    }

    private void unpack(RecordBatch batch, JobWindow window) {
        try {
            var _ = Decompression.withRecords(batch, records -> {
                cache.offer(owner, batch, records);
                window.add(batch, records);
                return true;
            });
        } catch (InvalidBatchException _) {
            window.addUnreadable(batch);
        }
    }

    /** Frees the cached batches. Any thread may call this method. */
    void close() {
        cache.forget(owner);
    }
}
