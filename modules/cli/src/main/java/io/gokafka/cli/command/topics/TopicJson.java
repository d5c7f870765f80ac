package io.gokafka.cli.command.topics;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.ListReassignments;
import io.gokafka.api.request.Metadata;
import io.gokafka.cli.command.shared.SettingViews;
import io.gokafka.cli.command.tiering.TieringViews;
import io.gokafka.cli.text.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The JSON view of a topic. It has {@code lowestFactor} only if the partitions' replication factors differ. */
record TopicJson(
        String name,
        UUID id,
        int replicationFactor,
        Optional<Integer> lowestFactor,
        Map<String, String> configs,
        Optional<List<SettingViews.SettingJson>> settings,
        List<?> partitions,
        Optional<List<TieringViews.PartitionJson>> tiering) {
    private record Partition(
            int partition, @Nullable BrokerId leader, long term, List<BrokerId> replicas, List<BrokerId> available) {}

    private record PartitionDetails(
            List<BrokerId> adding,
            List<BrokerId> removing,
            @Nullable Long firstOffset,
            @Nullable Long endOffset) {}

    /** Only what the metadata has. */
    static TopicJson of(Metadata.Topic topic) {
        return of(
                topic,
                Optional.empty(),
                topic.partitions().stream().map(TopicJson::partition).toList(),
                List.of());
    }

    /** With settings, offsets, reassignments and tiering. */
    static TopicJson of(TopicViews.Description description) {
        List<?> partitions = description.topic().partitions().stream()
                .map(each -> Json.merge(partition(each), details(description, each.partition())))
                .toList();
        return of(
                description.topic(),
                Optional.of(SettingViews.json(description.settings())),
                partitions,
                description.tiering().partitions());
    }

    private static TopicJson of(
            Metadata.Topic topic,
            Optional<List<SettingViews.SettingJson>> settings,
            List<?> partitions,
            List<DescribeTiering.Partition> tiering) {
        return new TopicJson(
                topic.name(),
                topic.id(),
                topic.replicationFactor(),
                Optional.of(topic.lowestFactor()).filter(factor -> factor > 0),
                new TreeMap<>(topic.configs()),
                settings,
                partitions,
                Json.unlessEmpty(TieringViews.json(tiering)));
    }

    private static Partition partition(Metadata.Partition partition) {
        return new Partition(
                partition.partition(),
                partition.leader().orElse(null),
                partition.term(),
                partition.replicas(),
                partition.available());
    }

    private static PartitionDetails details(TopicViews.Description description, int partition) {
        TopicViews.Offsets offsets = description.offsets().get(partition);
        ListReassignments.Reassignment move = description.moves().get(partition);
        return new PartitionDetails(
                move == null ? List.of() : move.adding(),
                move == null ? List.of() : move.removing(),
                Json.orNull(offsets.first()),
                Json.orNull(offsets.end()));
    }
}
