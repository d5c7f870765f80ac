package io.gokafka.transport.kafka.server;

import io.gokafka.transport.kafka.api.SkippedBatch;
import java.io.IOException;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;

/**
 * Reads a Produce request that is too large for the heap. It keeps the batches that fit and replaces each of the others with a {@link
 * SkippedBatch}, which gets an error. Closing the connection instead would make the client send the same request forever.
 *
 * <p>Confined to one thread.
 */
final class ProduceTrimmer {
    /** Room for the names, partition numbers and placeholders that follow the last batch kept. */
    private static final int OVERHEAD = 256 << 10;

    private static final int TRANSACTIONS_SINCE = 3;
    private static final int FLEXIBLE_SINCE = 9;
    private static final int IDS_SINCE = 13;
    private static final int ID_BYTES = 16;

    /** The request's bytes as they arrive. */
    interface Source {
        /** Waits for, and consumes, between 1 and {@code atMost} bytes. Throws {@link java.io.EOFException} if the stream has ended. */
        ByteBuffer next(int atMost) throws IOException;
    }

    private final Source source;
    private final int maxBatchBytes;
    private final ByteBuffer kept;
    private int unread;
    private int room;
    private boolean isFlexible;

    private ProduceTrimmer(Source source, int size, int maxBatchBytes) {
        this.source = source;
        this.maxBatchBytes = maxBatchBytes;
        this.kept = ByteBuffer.allocate(maxBatchBytes + OVERHEAD);
        this.unread = size;
        this.room = maxBatchBytes;
    }

    /**
     * Reads a request, and returns a valid one whose batches total at most {@code maxBatchBytes}.
     *
     * @param size the request's size without its size prefix
     * @throws BadRequestException if the request is malformed, or too large even without its batches
     */
    static ByteBuffer read(Source source, int size, int maxBatchBytes) throws IOException {
        ProduceTrimmer trimmer = new ProduceTrimmer(source, size, maxBatchBytes);
        try {
            trimmer.copyRequest();
        } catch (BufferOverflowException _) {
            throw new BadRequestException(
                    "a produce request of " + size
                            + " bytes has too many partitions for this broker's heap: send smaller requests, or raise GOKAFKA_HEAP");
        }
        return trimmer.kept.flip();
    }

    private void copyRequest() throws IOException {
        copy(Short.BYTES); // API key
        int version = copyInt(Short.BYTES);
        copy(Integer.BYTES); // correlation ID
        copyString(); // the client ID is never compact
        isFlexible = version >= FLEXIBLE_SINCE;
        copyTags();
        if (version >= TRANSACTIONS_SINCE) {
            copyString();
        }
        copy(Short.BYTES + Integer.BYTES); // acks and timeout
        for (int topics = copyLength(Integer.BYTES); topics > 0; topics--) {
            if (version >= IDS_SINCE) {
                copy(ID_BYTES);
            } else {
                copyString();
            }
            for (int partitions = copyLength(Integer.BYTES); partitions > 0; partitions--) {
                copy(Integer.BYTES); // partition number
                copyOrSkipBatch();
                copyTags();
            }
            copyTags();
        }
        copyTags();
        skip(unread);
    }

    private void copyOrSkipBatch() throws IOException {
        int start = kept.position();
        int size = Math.max(0, copyLength(Integer.BYTES));
        if (size <= room) {
            room -= size;
            copy(size);
            return;
        }
        skip(size);
        kept.position(start);
        if (isFlexible) {
            kept.put((byte) (SkippedBatch.BYTES + 1));
        } else {
            kept.putInt(SkippedBatch.BYTES);
        }
        kept.putLong((size > maxBatchBytes ? SkippedBatch.TOO_LARGE : SkippedBatch.NO_ROOM).placeholder());
    }

    private void copyString() throws IOException {
        copy(copyLength(Short.BYTES));
    }

    private void copyTags() throws IOException {
        for (int tags = isFlexible ? copyVarint() : 0; tags > 0; tags--) {
            var _ = copyVarint();
            copy(copyVarint());
        }
    }

    /** Returns -1 for null. */
    private int copyLength(int width) throws IOException {
        return isFlexible ? copyVarint() - 1 : copyInt(width);
    }

    private int copyInt(int width) throws IOException {
        int start = kept.position();
        copy(width);
        return width == Short.BYTES ? kept.getShort(start) : kept.getInt(start);
    }

    private int copyVarint() throws IOException {
        int value = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += 7) {
            copy(1);
            byte last = kept.get(kept.position() - 1);
            value |= (last & 0x7f) << shift;
            if (last >= 0) {
                return value;
            }
        }
        throw new BadRequestException("malformed PRODUCE request: a varint is too long");
    }

    private void copy(int bytes) throws IOException {
        int left = claim(bytes);
        while (left > 0) {
            ByteBuffer part = source.next(left);
            left -= part.remaining();
            kept.put(part);
        }
    }

    private void skip(int bytes) throws IOException {
        int left = claim(bytes);
        while (left > 0) {
            left -= source.next(left).remaining();
        }
    }

    private int claim(int bytes) {
        if (bytes > unread) {
            throw new BadRequestException("malformed PRODUCE request: a field extends beyond the end of the request");
        }
        unread -= Math.max(0, bytes);
        return bytes;
    }
}
