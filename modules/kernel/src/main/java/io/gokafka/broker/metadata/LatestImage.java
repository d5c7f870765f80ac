package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterReplicationFactor;
import io.gokafka.api.request.AlterThrottle;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterUser;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeFounding;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinCluster;
import io.gokafka.api.request.ListReassignments;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.config.BrokerConfig.TopicDefaults;
import io.gokafka.broker.config.ConsensusNames;
import io.gokafka.broker.limit.FairShares;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.partition.Replica;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.ReplayLog;
import io.gokafka.broker.state.StateMachine;
import io.gokafka.broker.topic.TopicConfig;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Holds the newest image that this broker has replayed, and tells listeners and waiting threads of each image. {@link MetadataAccess} documents the
 * methods.
 *
 * <p>Threading: safe for use by several threads.
 */
final class LatestImage {
    private final List<Consumer<ClusterImage>> listeners = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private volatile IndexedImage latest = IndexedImage.EMPTY;
    private volatile long heardOfAt;

    IndexedImage get() { return latest; }

void heardOf(long index) {
        heardOfAt = index;
}

boolean isOfThisLife() {
        long index = heardOfAt;
        return index > 0 && latest.index() >= index;
}

void onChange(Consumer<ClusterImage> listener) {
        listeners.add(listener);
}

boolean await(Predicate<ClusterImage> wanted, Duration atMost) throws InterruptedException {
        long nanos = atMost.toNanos();
        lock.lockInterruptibly();
        try {
            while (!wanted.test(latest.image())) {
                if (nanos <= 0) {
                    return false;
                }
                nanos = changed.awaitNanos(nanos);
            }
            return true;
        } finally {
            lock.unlock();
        }
}

    /** Ignores an image that is older than the known image, because a repaired log is replayed from its start. */
    void publish(IndexedImage now) {
        lock.lock();
        try {
            if (now.index() < latest.index()) {
                return;
            }
            latest = now;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        listeners.forEach(l -> l.accept(now.image()));
    }

}
