package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Takes the bytes of frames to the active file, either through the page cache or around it. Unless noted, callers hold the shared log's
 * append lock.
 */
sealed interface FrameSink permits BufferedSink, DirectSink {
    /** Continues in an empty file. Everything before it has been {@linkplain #flush flushed}. */
    void begin(AppendedFile file);

    /** Adds the remaining bytes; the buffer's position stays. */
    void put(ByteBuffer bytes) throws IOException;

    /** Hands all bytes to the operating system. */
    void flush() throws IOException;

    /**
     * Prepares an fsync of all bytes so far.
     *
     * @param bytes how many of them are not durable yet
     * @return the rest of the work, which must run before the fsync but does not need the lock
     */
    Disk.Operation<?> endRound(long bytes) throws IOException;

    /** Whether the bytes before a place have been handed to the operating system. Needs no lock. */
    boolean isWritten(long upTo);
}
