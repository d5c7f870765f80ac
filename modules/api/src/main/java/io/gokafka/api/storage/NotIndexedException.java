package io.gokafka.api.storage;

/**
 * A read needs entries that the storage has not indexed yet, and the reader {@linkplain IndexWaits#refuse refuses to wait}. The log is whole and
 * goes on working. The same read succeeds later.
 */
public final class NotIndexedException extends StorageException {
    private static final long serialVersionUID = 1L;

    /** Creates one with a message for clients. */
    public NotIndexedException(String message) {
        super(message);
    }
}
