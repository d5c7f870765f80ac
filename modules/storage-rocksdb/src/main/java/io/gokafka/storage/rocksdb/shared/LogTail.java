package io.gokafka.storage.rocksdb.shared;

import java.nio.ByteBuffer;

/** What readers need from the end of the shared log, whose newest bytes may not be in their file yet. Thread-safe. */
interface LogTail {
    /** For a storage that is not being written. */
    LogTail NONE = new LogTail() {};

    /** Prepares a read. Returns the place at which the {@link TailBuffer} starts; the extents' bytes before it are in their files. */
    default long prepare(Extents extents) {
        return Long.MAX_VALUE;
    }

    /** See {@link TailBuffer#newerHalf}. */
    default long newerHalf() {
        return Long.MAX_VALUE;
    }

    /** Hands the bytes before a place to the operating system, for a reader that must see the file itself. */
    default void writeOut(long upTo) {}

    /** Whether the byte at a place is in the {@link TailBuffer}. */
    default boolean holds(long place) {
        return false;
    }

    /** Whether a file is one of the last few, and was written around the page cache. */
    default boolean wasDirect(int file) {
        return false;
    }

    /** See {@link TailBuffer#read}. */
    default boolean read(long place, ByteBuffer into) {
        return false;
    }
}
