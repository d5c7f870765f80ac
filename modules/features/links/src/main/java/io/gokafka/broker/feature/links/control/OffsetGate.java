package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CopyOffsets;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestContext;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.transfer.ImportGate;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Commits copied offsets below feature level 13, in the order in which they were read.
 *
 * <p>Threading: safe for use by several threads.
 */
final class OffsetGate {
    private final ImportGate gate;
    private final ClusterCaller cluster;
    private final ReentrantLock lock = new ReentrantLock();

    OffsetGate(ImportGate gate, ClusterCaller cluster) {
        this.gate = gate;
        this.cluster = cluster;
    }

    CopyOffsets.Result commit(CopyOffsets request) throws InterruptedException {
        CommitOffsets.Result stored = cluster.committed(submit(request));
        for (Failure failure : stored.failures().values()) {
            throw failure.toException();
        }
        return new CopyOffsets.Result();
    }

    /** A coordinator decides the commits of a group in the order in which they are submitted. */
    private CompletableFuture<CommitOffsets.Result> submit(CopyOffsets request) {
        lock.lock();
        try {
            gate.admit(request.offsets().keySet(), request.topicIds(), request.term(), request.round());
            return cluster.kernel()
                    .router()
                    .submit(
                            new CommitOffsets(request.group(), Optional.empty(), request.offsets()),
                            RequestContext.LOCAL);
        } finally {
            lock.unlock();
        }
    }
}
