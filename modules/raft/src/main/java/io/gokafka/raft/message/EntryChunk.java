package io.gokafka.raft.message;

import io.gokafka.api.storage.EntryRun;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Consecutive entries, as the batches of one message. The bytes never change.
 *
 * @param first index of the first entry; the first batch may be a {@linkplain io.gokafka.api.record.Hole hole} that begins before this index
 * @param last index of the last entry
 * @param prevTerm term of the entry before the first
 * @param array holds the batches
 * @param offset where the batches begin in the array
 * @param length the size of the batches in bytes
 */
@SuppressWarnings("ArrayRecordComponent") // compared by identity, if at all
public record EntryChunk(long first, long last, long prevTerm, byte[] array, int offset, int length) {
    /** A chunk of whole batches. A single batch with a backing array is not copied. */
    public static EntryChunk of(long first, long prevTerm, List<ByteBuffer> batches) {
        ByteBuffer only = batches.getFirst();
        long last = first + batches.size() - 1;
        if (batches.size() == 1 && only.hasArray()) {
            return new EntryChunk(
                    first, last, prevTerm, only.array(), only.arrayOffset() + only.position(), only.remaining());
        }
        int size = batches.stream().mapToInt(ByteBuffer::remaining).sum();
        ByteBuffer all = ByteBuffer.allocate(size);
        batches.forEach(b -> all.put(b.duplicate()));
        return new EntryChunk(first, last, prevTerm, all.array(), 0, size);
    }

    /** Joins consecutive chunks. A single chunk is not copied. */
    public static EntryChunk joined(List<EntryChunk> run) {
        EntryChunk head = run.getFirst();
        if (run.size() == 1) {
            return head;
        }
        ByteBuffer all =
                ByteBuffer.allocate(run.stream().mapToInt(EntryChunk::length).sum());
        run.forEach(each -> all.put(each.array, each.offset, each.length));
        return new EntryChunk(head.first, run.getLast().last, head.prevTerm, all.array(), 0, all.capacity());
    }

    /** Copies entries that were read from a log, beginning at index {@code first}. */
    public static EntryChunk read(long first, long prevTerm, EntryRun read) {
        ByteBuffer copy =
                ByteBuffer.allocate(read.bytes().remaining()).put(read.bytes().duplicate());
        return new EntryChunk(first, read.nextIndex() - 1, prevTerm, copy.array(), 0, copy.capacity());
    }

    /** Number of entries. */
    public long count() {
        return last - first + 1;
    }
}
