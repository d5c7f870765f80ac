package io.gokafka.broker.metadata;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.api.request.PlannedMove;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.broker.metadata.ClusterRecord.PinsSet;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.StateRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Pins the partitions that an operator places, in the same batch as the placement. So balance never sees such a partition unpinned. Pure. */
final class Pins {
    private Pins() {}

    static Decision<TopicCreated> add(ClusterState state, CreateTopic request, Decision<TopicCreated> created) {
        IntStream assigned = IntStream.range(0, request.assignments().size());
        return request.validateOnly()
                ? created
                : with(created, pins(state, created.answer().id(), assigned));
    }

    static <T> Decision<T> add(ClusterState state, CreatePartitions request, Decision<T> added) {
        IntStream assigned =
                IntStream.range(request.total() - request.assignments().size(), request.total());
        return request.validateOnly()
                ? added
                : with(added, pins(state, topic(state, request.topic()).id(), assigned));
    }

    /** A cancelled move pins its partition too. Otherwise balance would begin the move again. */
    static <T> Decision<T> add(ClusterState state, ReassignPartition request, Decision<T> moved) {
        return with(moved, pins(state, topic(state, request.topic()).id(), IntStream.of(request.partition())));
    }

    /** The move of a whole topic also pins the partitions that are on the named brokers already. */
    static Decision<MoveReplicas.Result> add(
            ClusterState state, MoveReplicas request, Decision<MoveReplicas.Result> moved) {
        if (request.validateOnly()) {
            return moved;
        }
        if (request.from().isEmpty()) {
            ClusterImage.Topic whole = topic(state, request.topic().orElseThrow());
            return with(moved, pins(state, whole.id(), IntStream.range(0, whole.partitionCount())));
        }
        List<StateRecord> pins = new ArrayList<>();
        moved.answer().moves().stream()
                .map(PlannedMove::partition)
                .collect(Collectors.groupingBy(TopicPartition::topic, TreeMap::new, Collectors.toList()))
                .forEach((name, partitions) -> pins.addAll(
                        pins(state, topic(state, name).id(), partitions.stream().mapToInt(TopicPartition::partition))));
        return with(moved, pins);
    }

    private static ClusterImage.Topic topic(ClusterState state, String name) {
        return TopicDecisions.known(state.view(), name);
    }

    /** No record, or one. */
    private static List<StateRecord> pins(ClusterState state, UUID topic, IntStream placed) {
        List<Integer> partitions = placed.filter(
                        partition -> !state.view().balance().isPinned(topic, partition))
                .boxed()
                .toList();
        return partitions.isEmpty() || !state.level().includes(FeatureLevel.OPERATIONS)
                ? List.of()
                : List.of(ClusterRecordCodec.encode(new PinsSet(topic, partitions, true)));
    }

    private static <T> Decision<T> with(Decision<T> placed, List<StateRecord> pins) {
        return new Decision<>(
                Stream.concat(placed.records().stream(), pins.stream()).toList(),
                placed.answer(),
                placed.needsConfirmation());
    }
}
