package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.DescribeQueues;

/** Share group statistics, for metrics and the console. Provided by the share feature. Thread-safe. */
@FunctionalInterface
public interface QueueUsage {
    /**
     * The partitions of the share groups whose state this broker coordinates. Asks the partition leaders, waiting up to two seconds.
     *
     * @param maxBytes see {@link DescribeQueues#maxBytes}
     */
    DescribeQueues.Result queues(long maxBytes) throws InterruptedException;
}
