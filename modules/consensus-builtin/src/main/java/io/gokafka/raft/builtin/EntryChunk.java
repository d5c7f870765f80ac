package io.gokafka.raft.builtin;

import io.gokafka.common.storage.EntryRun;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A run of consecutive entries that forms the payload of one message. Its bytes are never modified.
 *
 * @param first index of the first entry; the first batch may be a {@linkplain io.gokafka.api.record.Hole hole} that begins before this index
 * @param last index of the last entry
 * @param prevTerm term of the entry before the first
 * @param parts the batches, in array-backed buffers whose positions must not be changed
 * @param length the size of the batches in bytes
 */
public record EntryChunk(long first, long last, long prevTerm, List<ByteBuffer> parts, int length) {

    /** A chunk of whole batches. A batch with a backing array is not copied. */
    public static EntryChunk of(long first, long prevTerm, List<ByteBuffer> batches) {
        List<ByteBuffer> parts = new ArrayList<>(batches.size());
        int length = 0;
        for (ByteBuffer batch : batches) {
            parts.add(batch.hasArray() ? batch.slice() : copyOf(batch));
            length += batch.remaining();
        }
        return new EntryChunk(first, first + batches.size() - 1, prevTerm, parts, length);
    }

    /** Joins consecutive chunks without copying their batches. */
    public static EntryChunk joined(List<EntryChunk> run) {
        EntryChunk head = run.getFirst();
        if (run.size() == 1) {
            return head;
        }
        List<ByteBuffer> parts = new ArrayList<>();
        int length = 0;
        for (EntryChunk each : run) {
            parts.addAll(each.parts);
            length += each.length;
        }
        return new EntryChunk(head.first, run.getLast().last, head.prevTerm, parts, length);
    }

    /** Copies entries that were read from a log, beginning at index {@code first}. */
    public static EntryChunk read(long first, long prevTerm, EntryRun read) {
        ByteBuffer copy = copyOf(read.bytes());
        return new EntryChunk(first, read.nextIndex() - 1, prevTerm, List.of(copy), copy.capacity());
    }

    private static ByteBuffer copyOf(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    }

    /** Number of entries. */
    public long count() {
        return last - first + 1;
    }
}
