package io.gokafka.broker.feature.share;

import io.gokafka.api.record.Compression;
import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.record.RecordBatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;

/**
 * Caches the batches that this broker's ordered queues have recently delivered from. Many fetches take a few jobs from the same batch, and
 * each would otherwise decompress it again.
 *
 * <p>Threading: thread-safe.
 */
final class BatchCache {
    /** A batch with fewer records is read a few times at most. */
    private static final int MIN_RECORDS = 16;

    private static final int BYTES_OF_RECORD_OBJECT = 128;

    /** A batch with its records, in ascending order. */
    record Unpacked(RecordBatch batch, List<RawRecord> records, long heapBytes) {
        /** The records from an offset on. */
        List<RawRecord> from(long offset) {
            int low = 0;
            int high = records.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (records.get(middle).offset() < offset) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return records.subList(low, records.size());
        }
    }

    private record Place(long owner, long baseOffset) {}

    private final long maxBytes;
    private final NavigableMap<Place, Unpacked> batches =
            new TreeMap<>(Comparator.comparingLong(Place::owner).thenComparingLong(Place::baseOffset));
    private final SequencedSet<Place> byLastUse = new LinkedHashSet<>();
    private long bytes;
    private long owners;

    BatchCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** A number that distinguishes one queue's batches from all others. */
    synchronized long newOwner() {
        return ++owners;
    }

    /** The batch that covers an offset. */
    synchronized Optional<Unpacked> find(long owner, long offset) {
        Map.Entry<Place, Unpacked> found = batches.floorEntry(new Place(owner, offset));
        if (found == null
                || found.getKey().owner != owner
                || found.getValue().batch.lastOffset() < offset) {
            return Optional.empty();
        }
        byLastUse.addLast(found.getKey());
        return Optional.of(found.getValue());
    }

    /** Caches a batch if that is worth the memory. The batch must not share its buffer with others. */
    void offer(long owner, RecordBatch batch, RawRecords records) {
        long unfolded = batch.compression() == Compression.NONE ? 0 : records.sizeInBytes();
        long heapBytes = batch.sizeInBytes() + unfolded + (long) BYTES_OF_RECORD_OBJECT * records.count();
        if (records.count() >= MIN_RECORDS && heapBytes <= maxBytes / 2) {
            List<RawRecord> all = new ArrayList<>(records.count());
            records.forEach(all::add);
            put(new Place(owner, batch.baseOffset()), new Unpacked(batch, all, heapBytes));
        }
    }

    private synchronized void put(Place place, Unpacked batch) {
        remove(place);
        batches.put(place, batch);
        byLastUse.add(place);
        bytes += batch.heapBytes;
        while (bytes > maxBytes) {
            remove(byLastUse.getFirst());
        }
    }

    synchronized void forget(long owner) {
        List.copyOf(batches.subMap(new Place(owner, 0), new Place(owner + 1, 0)).keySet())
                .forEach(this::remove);
    }

    private void remove(Place place) {
        Unpacked removed = batches.remove(place);
        byLastUse.remove(place);
        bytes -= removed == null ? 0 : removed.heapBytes;
    }
}
