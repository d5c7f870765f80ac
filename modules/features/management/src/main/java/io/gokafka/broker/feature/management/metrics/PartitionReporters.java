package io.gokafka.broker.feature.management.metrics;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.Metadata;
import java.util.List;
import java.util.Optional;

/** Chooses the one broker that reports each partition, so that sums over all brokers count it once. */
final class PartitionReporters {
    private final List<BrokerId> answering;

    /** Only a broker that responded to the poll has a version there. */
    PartitionReporters(List<DescribeStatus.Broker> brokers) {
        answering = brokers.stream()
                .filter(broker -> !broker.version().isEmpty())
                .map(broker -> broker.info().id())
                .toList();
    }

    /** The leader reports a partition. For an offline one, it is the first responding replica, or else the first responding broker. */
    boolean reports(BrokerId broker, Metadata.Partition partition) {
        return partition
                .leader()
                .or(() -> partition.replicas().stream()
                        .filter(answering::contains)
                        .findFirst())
                .or(() -> answering.stream().findFirst())
                .equals(Optional.of(broker));
    }
}
