package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.broker.feature.contract.SharedStore;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Checks now and then that the store is this cluster's, and that all brokers share it. Safe for use by several threads. */
final class WriteGate {
    private static final Duration TRUSTED = Duration.ofMinutes(10);

    /** Many partitions must not repeat one failed check one after the other. */
    private static final Duration REFUSED = Duration.ofSeconds(1);

    private final SharedStore store;
    private final ReentrantLock lock = new ReentrantLock();
    private long validUntil = System.nanoTime();
    private @Nullable ObjectStoreException refusal;

    WriteGate(SharedStore store) {
        this.store = store;
    }

    /** Throws {@link ObjectStoreException} when this broker must not upload. Blocks. */
    void pass() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (System.nanoTime() - validUntil >= 0) {
                check();
            }
            if (refusal != null) {
                throw refusal;
            }
        } finally {
            lock.unlock();
        }
    }

    private void check() throws InterruptedException {
        try {
            var _ = store.claim(); // an upload replaces nothing, so it need not wait after a recovery
            store.requireShared();
            refusal = null;
        } catch (ObjectStoreException e) {
            refusal = e;
        }
        validUntil = System.nanoTime() + (refusal == null ? TRUSTED : REFUSED).toNanos();
    }
}
