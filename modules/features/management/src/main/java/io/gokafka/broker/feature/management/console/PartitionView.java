package io.gokafka.broker.feature.management.console;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.feature.management.stats.PartitionStats;
import io.gokafka.common.topic.Racks;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A partition in the API. {@code missing} gives the reason for each out-of-sync replica. */
record PartitionView(
        String topic,
        int partition,
        Optional<BrokerId> leader,
        List<BrokerId> replicas,
        Map<BrokerId, String> missing,
        Optional<String> rackWarning,
        Optional<Long> start,
        Optional<Long> end,
        Optional<Long> bytes) {
    static PartitionView of(PartitionStats stats, Racks racks, Backend backend) {
        Metadata.Partition state = stats.state();
        Optional<PartitionStats> known = Optional.of(stats).filter(PartitionStats::isKnown);
        return new PartitionView(
                stats.topic(),
                state.partition(),
                state.leader(),
                state.replicas(),
                backend.image()
                        .get()
                        .topic(stats.topic())
                        .map(topic -> backend.cluster().missing(topic.id(), state))
                        .orElse(Map.of()),
                racks.problem(state.replicas()),
                known.map(PartitionStats::start),
                known.map(PartitionStats::end),
                known.map(PartitionStats::bytes));
    }
}
