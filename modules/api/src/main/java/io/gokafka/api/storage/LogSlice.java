package io.gokafka.api.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/**
 * A run of complete batches read from a log or, more precisely, a handle for reading them, since the bytes may still be in a file.
 *
 * <p><b>Lifecycle.</b> Holds resources (an open file) until closed. <b>Threading.</b> For use by one thread at a time.
 */
public interface LogSlice extends AutoCloseable {
    /** No batches. */
    // Only this interface instantiates BufferSlice, so it is always initialized first.
    @SuppressWarnings("ClassInitializationDeadlock")
    LogSlice EMPTY = new BufferSlice(ByteBuffer.allocate(0));

    /** A slice of bytes in memory. */
    static LogSlice of(ByteBuffer bytes) {
        return new BufferSlice(bytes.slice().asReadOnlyBuffer());
    }

    /** Number of bytes. */
    int size();

    /**
     * Sends bytes to a channel, without copying them through the heap if the storage engine and the channel allow it.
     *
     * @param position the first byte to send, from 0
     * @param count the maximum number of bytes to send
     * @return the number of bytes sent; fewer than requested if the channel cannot accept more right now
     * @throws IOException if the channel fails
     * @throws StorageException if reading fails
     */
    long transferTo(long position, long count, WritableByteChannel target) throws IOException;

    /**
     * Copies bytes into a buffer until it is full, and advances its position. A storage engine should override this to read straight into
     * the buffer, because the broker verifies everything that it serves through this method.
     *
     * @param position the first byte to copy, from 0; the slice must have enough bytes after it
     * @throws StorageException if reading fails
     */
    default void read(int position, ByteBuffer into) {
        SliceCopy.fill(this, position, into);
    }

    /**
     * All the bytes, in memory. The buffer stays valid after the slice is closed.
     *
     * @throws StorageException if reading fails
     */
    ByteBuffer toBuffer();

    /**
     * Sets a check for bytes that come from the disk although earlier reads of this slice got them from the engine's memory. An engine that
     * can evict such bytes runs the check on the reading thread, before it hands out any of them. The check may read this slice, and its
     * exceptions reach the caller. By default it never runs, which suits a slice that reads only from a file or only from memory.
     */
    default void onEviction(Runnable check) {}

    /** Releases the slice's resources; further calls do nothing. */
    @Override
    void close();
}
