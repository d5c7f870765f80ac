package io.gokafka.storage.rocksdb.common;

import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Iterates over a column family as it was when the cursor was created. Holds native memory and a lease until closed. Not thread-safe. */
public final class Cursor implements AutoCloseable {
    private final RocksIterator iterator;
    private final Runnable onClose;

    public Cursor(RocksIterator iterator, Runnable onClose) {
        this.iterator = iterator;
        this.onClose = onClose;
    }

    /** Moves to the first key at or after {@code key}. */
    public void seek(byte[] key) {
        iterator.seek(key);
    }

    /** Moves to the last key at or before {@code key}. */
    public void seekBack(byte[] key) {
        iterator.seekForPrev(key);
    }

    public void next() {
        iterator.next();
    }

    /** Whether the cursor is positioned at a key. Throws if the iteration ended because of an error. */
    public boolean isThere() {
        if (iterator.isValid()) {
            return true;
        }
        try {
            iterator.status();
        } catch (RocksDBException e) {
            throw Faults.of("cannot read the database", e);
        }
        return false;
    }

    public byte[] key() {
        return iterator.key();
    }

    public byte[] value() {
        return iterator.value();
    }

    @Override
    public void close() {
        try {
            iterator.close();
        } finally {
            onClose.run();
        }
    }
}
