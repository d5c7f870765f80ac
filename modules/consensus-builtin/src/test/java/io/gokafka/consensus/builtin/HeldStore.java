package io.gokafka.consensus.builtin;

import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.SnapshotStore;
import io.gokafka.api.storage.VoteStore;
import io.gokafka.common.storage.ForwardingPartitionLog;
import java.util.concurrent.CountDownLatch;

/** A store whose syncs can be held up, as on a disk that is busy. Safe for use by several threads. */
final class HeldStore extends ForwardingPartitionLog implements ReplicaStore {
    private final ReplicaStore store;
    private volatile CountDownLatch held = new CountDownLatch(0);

    HeldStore(ReplicaStore store) {
        super(store.log());
        this.store = store;
    }

    void holdSyncs() {
        held = new CountDownLatch(1);
    }

    void letSyncsGo() {
        held.countDown();
    }

    @Override
    public long sync() {
        try {
            held.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a sync was held up", e);
        }
        return super.sync();
    }

    @Override
    public PartitionLog log() {
        return this;
    }

    @Override
    public VoteStore votes() {
        return store.votes();
    }

    @Override
    public SnapshotStore snapshots() {
        return store.snapshots();
    }

    @Override
    public void close() {
        store.close();
    }
}
