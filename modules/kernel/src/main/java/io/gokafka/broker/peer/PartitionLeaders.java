package io.gokafka.broker.peer;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.common.request.DescribeLeaders;
import java.util.Collection;
import java.util.Map;

/** Queries partition leaders for state that only they have ({@link DescribeLeaders}). Thread-safe; blocks for a few seconds at most. */
public interface PartitionLeaders {

    /** Queries all the leaders listed in the metadata in parallel. A partition is absent if no leader responded for it. */
    Map<PartitionKey, DescribeLeaders.Leader> ask(
            Collection<PartitionKey> partitions, BrokerId replica, boolean confirmed) throws InterruptedException;
}
