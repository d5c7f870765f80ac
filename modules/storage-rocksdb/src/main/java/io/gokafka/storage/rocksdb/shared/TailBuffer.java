package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A ring buffer with the newest bytes of the files that are written with direct I/O. Direct writes come straight from it, and it stands in
 * for the page cache for readers that keep up. Each file starts at a block boundary of the ring, so file blocks and ring blocks line up.
 *
 * <p>One thread at a time may change it. Readers take no lock: they copy first, and then check that the bytes were not overwritten.
 */
final class TailBuffer {
    static final int BLOCK = 4096;

    private final HugePages memory;
    private final ByteBuffer ring;

    /** The cursor at which each cached file starts. A cursor counts the bytes that have passed through the ring. */
    private final Map<Integer, Long> starts = new ConcurrentHashMap<>();

    private long next;

    /** Bytes before this cursor are gone. Raised before they are overwritten. */
    private volatile long oldest;

    /** @param bytes a multiple of {@link #BLOCK} */
    TailBuffer(int bytes) throws IOException {
        memory = HugePages.map(bytes);
        ring = memory.buffer();
    }

    int capacity() {
        return ring.capacity();
    }

    /** Further bytes belong to this file. */
    void begin(int file) {
        next = Math.ceilDiv(next, BLOCK) * BLOCK;
        long firstNeeded = starts.values().stream()
                .filter(start -> start <= oldest)
                .max(Long::compare)
                .orElse(0L);
        starts.values().removeIf(start -> start < firstNeeded);
        starts.put(file, next);
    }

    /** Adds at most {@link #capacity} bytes, and evicts the oldest ones. The buffer's position stays. */
    void put(ByteBuffer bytes) {
        int count = bytes.remaining();
        evictBefore(next + count - capacity());
        int first = Math.min(count, capacity() - index(next));
        ring.put(index(next), bytes, bytes.position(), first).put(0, bytes, bytes.position() + first, count - first);
        next += count;
    }

    /** Evicts everything, and returns the memory to the operating system. */
    void clear() {
        evictBefore(next);
        starts.clear();
        memory.release();
    }

    private void evictBefore(long cursor) {
        if (cursor > oldest) {
            oldest = cursor;
            VarHandle.storeStoreFence();
        }
    }

    /** The ring's own bytes from a place on, in two parts that may be empty. The caller must keep them from being evicted. */
    List<ByteBuffer> view(long place, int count) {
        int from = index(Objects.requireNonNull(starts.get(Place.file(place))) + Place.position(place));
        int first = Math.min(count, capacity() - from);
        return List.of(ring.slice(from, first), ring.slice(0, count - first));
    }

    /** The place of the oldest cached byte, or {@link Long#MAX_VALUE} if no file is cached. */
    long start() {
        return placeOf(oldest);
    }

    /** Like {@link #start}, but leaves out the half of a full ring that is evicted next. */
    long newerHalf() {
        return placeOf(oldest + capacity() / 2);
    }

    /** A cursor before the first file stands for that file's start. */
    private long placeOf(long cursor) {
        long first = Long.MAX_VALUE;
        long found = Long.MIN_VALUE;
        for (Map.Entry<Integer, Long> file : starts.entrySet()) {
            first = Math.min(first, Place.startOf(file.getKey()));
            if (file.getValue() <= cursor) {
                found = Math.max(found, Place.of(file.getKey(), cursor - file.getValue()));
            }
        }
        return found == Long.MIN_VALUE ? first : found;
    }

    /** Whether the byte at a place is cached. */
    boolean holds(long place) {
        Long start = starts.get(Place.file(place));
        return start != null && start + Place.position(place) >= oldest;
    }

    /**
     * Copies a range that has been appended. The buffer's position stays.
     *
     * @return whether the whole range was cached; if not, the buffer's contents are undefined
     */
    boolean read(long place, ByteBuffer into) {
        Long start = starts.get(Place.file(place));
        if (start == null) {
            return false;
        }
        long from = start + Place.position(place);
        int first = Math.min(into.remaining(), capacity() - index(from));
        if (from < oldest) {
            return false;
        }
        into.put(into.position(), ring, index(from), first)
                .put(into.position() + first, ring, 0, into.remaining() - first);
        VarHandle.loadLoadFence();
        return from >= oldest;
    }

    private int index(long cursor) {
        return (int) (cursor % capacity());
    }
}
