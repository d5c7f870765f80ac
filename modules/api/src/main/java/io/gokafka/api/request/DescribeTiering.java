package io.gokafka.api.request;

import java.util.List;

/**
 * Describes what tiered partitions have in the object store, omitting those whose leader does not respond.
 *
 * @param topic the topic to describe; empty for all topics
 * @param includesPartitions whether the response lists partitions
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
     * @param tieredEndOffset the offset after the last uploaded record; 0 if the store has no records
     * @param localBytes the size of the leader's log on disk
     * @param remoteBytes the size of the batches in the object store
     * @param pendingBytes roughly how many bytes have yet to be uploaded
     * @param lagMillis how long a due upload has been waiting
     * @param problem why uploads or reads fail; empty if they work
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
     * @param partitions sorted by topic and partition
     * @param attention problems that need an operator's attention; empty without permission to describe the cluster
     */
    public record Result(List<Partition> partitions, List<String> attention) implements Response {
        public Result {
            partitions = List.copyOf(partitions);
            attention = List.copyOf(attention);
        }
    }
}
