package io.gokafka.broker.hosting;

import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.LocalPartition;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The partitions of which this broker keeps a replica. Safe for use by several threads; no method waits. */
public interface LocalPartitions {
    /** The partition of a topic by its name. */
    Optional<? extends LocalPartition> find(String topic, int partition);

    /** The partition of a topic by its id. */
    Optional<? extends LocalPartition> find(PartitionKey key);

    /** All open partitions. */
    Collection<? extends LocalPartition> all();

    /** The partitions of an internal topic. The cost does not grow with the number of other partitions. */
    List<? extends LocalPartition> ofInternalTopic(String topic);

    /** Which replicas do not take part, here and elsewhere. */
    ReplicaReports reports();

    /** The pace of planned changes in the groups that this broker leads. */
    ChangePace pace();
}
