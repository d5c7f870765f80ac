package io.gokafka.broker.feature.management.console;

import io.gokafka.api.BrokerId;
import io.gokafka.api.Racks;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.feature.management.survey.PartitionFigures;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A partition in the API. {@code missing} says why each replica that is not in sync is so. */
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
    static PartitionView of(PartitionFigures figures, Racks racks, Backend backend) {
        Metadata.Partition state = figures.state();
        Optional<PartitionFigures> known = Optional.of(figures).filter(PartitionFigures::isKnown);
        return new PartitionView(
                figures.topic(),
                state.partition(),
                state.leader(),
                state.replicas(),
                backend.image()
                        .get()
                        .topic(figures.topic())
                        .map(topic -> backend.cluster().missing(topic.id(), state))
                        .orElse(Map.of()),
                racks.problem(state.replicas()),
                known.map(PartitionFigures::start),
                known.map(PartitionFigures::end),
                known.map(PartitionFigures::bytes));
    }
}
