package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.broker.feature.contract.SharedStore;
import io.gokafka.broker.tier.TierChange;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Keeps uploads out of a wrong or shared store, and keeps records on disk in that case. Thread-safe. */
final class WriteGate {
    /** Keeps many partitions from repeating the same check in a row. */
    private static final Duration TRUSTED = Duration.ofSeconds(1);

    private final SharedStore store;
    private final ReentrantLock lock = new ReentrantLock();
    private Deadline validUntil = Deadline.in(Duration.ZERO);
    private @Nullable ObjectStoreException refusal;

    WriteGate(SharedStore store) {

        this.store = store;
    }

    /** Throws {@link ObjectStoreException} if this broker must not upload. Blocks. */
    void pass() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (validUntil.passed()) {
                check();
            }
            if (refusal != null) {
                throw refusal;
            }
        } finally {
            lock.unlock();
        }
    }

    /** Throws {@link ObjectStoreException} if no records may be deleted from disk. Blocks. */
    void passToFree() throws InterruptedException {
        pass();
        if (store.isPartlyLost()) {
            throw ObjectStoreException.refused(
                    "records stay on local disk while objects are missing from the object store; run 'gokafka status' to see which partitions");
        }
    }

    /**
     * Call before committing a change that relies on store calls, since a directory may have been unmounted since {@link #pass}. Blocks.
     */
    void confirm(TierChange change) throws InterruptedException {
        if (!(change instanceof TierChange.Clear)) {
            store.confirm();
        }
    }

    private void check() throws InterruptedException {
        try {
            var _ = store.claim(); // an upload replaces nothing, so it need not wait after a recovery

            refusal = null;
        } catch (ObjectStoreException e) {
            refusal = e;
        }
        validUntil = Deadline.in(TRUSTED);
    }
}
