package io.gokafka.api.request;

import java.util.List;

/**
 * Tells what tiered partitions have in the object store. The partitions of a leader that does not answer are left out.
 *
 * @param topic only this topic; empty for all topics
 * @param includesPartitions whether the answer lists partitions
 */
public record DescribeTiering(String topic, boolean includesPartitions) implements Request<DescribeTiering.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * A tiered partition, as its leader sees it.
     *
     * @param topic the topic's name
     * @param partition the partition's number
     * @param localStartOffset records below this offset are read from the object store
     * @param tieredEndOffset the offset after the last uploaded record; 0 while the store has no record
     * @param localBytes what the leader's log takes on its disk
     * @param remoteBytes the size of the batches in the object store
     * @param pendingBytes about how many bytes are not uploaded yet
     * @param lagMillis for how long a due upload has been waiting
     * @param problem why uploads or reads fail; empty when they work
     */
    public record Partition(
            String topic,
            int partition,
            long localStartOffset,
            long tieredEndOffset,
            long localBytes,
            long remoteBytes,
            long pendingBytes,
            long lagMillis,
            String problem) {}

    /**
     * The state of tiered storage.
     *
     * @param partitions by topic and number
     * @param attention what an operator should do something about; empty without the right to describe the cluster
     */
    public record Result(List<Partition> partitions, List<String> attention) implements Response {
        public Result {
            partitions = List.copyOf(partitions);
            attention = List.copyOf(attention);
        }
    }
}
