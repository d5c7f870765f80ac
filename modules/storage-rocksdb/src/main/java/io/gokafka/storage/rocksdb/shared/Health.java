package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Shortage;
import io.gokafka.api.storage.StorageException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Whether the storage takes changes. The first failure stays, and is reported once. Safe for use by several threads. */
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

    /** Whether the storage has failed for want of space, files or memory, which may pass. */
    boolean lacksSomething() {
        return Shortage.isCauseOf(failure.get());
    }

    /** Fails all logs, and returns what to throw. The failure is never a {@link CorruptLogException}, which would set intact logs aside. */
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
