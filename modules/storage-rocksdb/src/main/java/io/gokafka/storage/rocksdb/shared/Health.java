package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.common.file.Shortage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tracks whether the storage accepts writes. The first failure is sticky and is reported once. Thread-safe. */
final class Health {
    private final Consumer<StorageException> onFailure;
    private final AtomicReference<@Nullable StorageException> failure = new AtomicReference<>();
    private volatile boolean closed;

    Health(Consumer<StorageException> onFailure) {
        this.onFailure = onFailure;
    }

    /** Throws {@link StorageException} after a failure or a close. */
    void check() {
        StorageException first = failure.get();
        if (first != null) {
            throw new StorageException("all logs have failed: " + first.getMessage(), first.getCause());
        }
        if (closed) {
            throw new StorageException("the storage is closed");
        }
    }

    boolean isWorking() {
        return !closed && failure.get() == null;
    }

    /** Whether the storage failed because it ran out of disk space, file descriptors or memory, which may be temporary. */
    boolean hasShortage() {
        return Shortage.isCauseOf(failure.get());
    }

    /** Fails all logs and returns the exception to throw. It is never a {@link CorruptLogException}, which would quarantine intact logs. */
    StorageException fail(String what, Throwable cause) {
        StorageException failed = new StorageException(
                what + ": " + cause.getMessage(), cause instanceof CorruptLogException ? cause.getCause() : cause);
        if (!closed && failure.compareAndSet(null, failed)) {
            onFailure.accept(failed);
        }
        return failed;
    }

    void close() {
        closed = true;
    }
}
