package io.gokafka.broker.peer;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeLeaders;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/** Asks the leaders of partitions for what only they know ({@link DescribeLeaders}). Safe for use by several threads; blocks for seconds at most. */
public interface PartitionLeaders {
    /**
     * The answers. A partition that is in neither part has no leader that answered.
     *
     * @param ofEarlierVersions the partitions whose leaders do not know the question
     */
    record Answers(Map<PartitionKey, DescribeLeaders.Leader> leaders, Set<PartitionKey> ofEarlierVersions) {}

    /** Asks all leaders that the metadata names, at the same time. */
    Answers ask(Collection<PartitionKey> partitions, BrokerId replica, boolean confirmed) throws InterruptedException;
}
