package io.gokafka.broker.hosting;

import io.gokafka.api.LogId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.topic.TopicConfig;

/**
 * A partition of an internal topic while the cluster is below {@link io.gokafka.broker.state.FeatureLevel#BASE}. It replicates and votes, so
 * that brokers can be removed, but no feature replays or appends to its log. {@link PartitionHost} reopens it once the level is raised.
 */
record DormantPartition(TopicPartition name, Replica replica, PartitionReader reader) implements HostedPartition {
    /** Leaves the store closed when it throws. */
    static DormantPartition open(TopicPartition name, LogId id, Storage storage, LogConfig config) {
        ReplicaStore store = storage.open(id, config);
        try {
            Replica replica = Replica.create(id, store);
            return new DormantPartition(name, replica, new PartitionReader(replica));
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    @Override
    public void reconfigure(TopicConfig config) {
        // Topic settings do not apply to internal topics.
    }

    @Override
    public void close() {
        replica.close();
    }
}
