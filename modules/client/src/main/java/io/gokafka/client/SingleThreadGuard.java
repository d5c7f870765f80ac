package io.gokafka.client;

import java.util.ConcurrentModificationException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Detects concurrent use by a second thread. It is reentrant, so that a listener can call the consumer. */
final class SingleThreadGuard {
    private final AtomicReference<@Nullable Thread> owner = new AtomicReference<>();
    private int depth;

    void enter() {
        Thread current = Thread.currentThread();
        if (owner.get() != current && !owner.compareAndSet(null, current)) {
            throw new ConcurrentModificationException(
                    "the consumer is in use by thread " + owner.get() + " and is not safe for multi-threaded access");
        }
        depth++;
    }

    void leave() {
        depth--;
        if (depth == 0) {
            owner.set(null);
        }
    }
}
