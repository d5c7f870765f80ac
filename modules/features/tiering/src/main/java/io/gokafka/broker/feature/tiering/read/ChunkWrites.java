package io.gokafka.broker.feature.tiering.read;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Writes chunks to clients. A blocked write pins its buffer even after the cache has evicted the chunk, so only a few concurrent writes use
 * the chunk itself and the rest use a small copy. Thread-safe.
 */
final class ChunkWrites {
    private static final int COPY_BYTES = 64 << 10;

    private final Semaphore withoutCopy;

    ChunkWrites(int maxWithoutCopy) {
        this.withoutCopy = new Semaphore(maxWithoutCopy);
    }

    /** Returns the number of bytes that the channel accepted. */
    int write(Supplier<ByteBuffer> chunk, int position, int bytes, WritableByteChannel target) throws IOException {
        if (withoutCopy.tryAcquire()) {
            try {
                return target.write(chunk.get().slice(position, bytes));
            } finally {
                withoutCopy.release();
            }
        }
        ByteBuffer copy = ByteBuffer.allocate(Math.min(bytes, COPY_BYTES)).limit(0);
        int sent = 0;
        while (sent < bytes && !copy.hasRemaining()) {
            copy.clear().put(chunk.get().slice(position + sent, Math.min(bytes - sent, COPY_BYTES)));
            sent += target.write(copy.flip());
        }
        return sent;
    }
}
