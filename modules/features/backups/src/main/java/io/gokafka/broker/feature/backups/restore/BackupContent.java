package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeBackupContent;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.contract.GroupOffsets;
import io.gokafka.broker.feature.contract.QueuePositions;
import io.gokafka.broker.transfer.PortableState;
import io.gokafka.broker.transfer.PortableStates;
import io.gokafka.broker.transfer.StateLayout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Lists the topics and groups in a backup. Thread-safe. */
public record BackupContent(Manifest manifest, PortableStates states) {
    /** A page ends once its names add up to this many characters. */
    private static final int PAGE_CHARACTERS = 200_000;

    /** What an offset adds to a page's size, apart from its topic name. */
    private static final int OFFSET_CHARACTERS = 20;

    private record Part(PortableState<?> state, String group, byte[] bytes) {}

    /** See {@link DescribeBackupContent}. */
    public DescribeBackupContent.Result page(int fromGroup) throws InterruptedException {
        List<Part> parts = parts();
        if (fromGroup < 0 || fromGroup > parts.size()) {
            throw RestoreDecisions.invalid("from_group must be 0 or the previous page's next_group, not " + fromGroup);
        }
        List<DescribeBackupContent.Group> groups = new ArrayList<>();
        int next = fromGroup;
        for (long characters = 0; next < parts.size() && characters < PAGE_CHARACTERS; next++) {
            Part part = parts.get(next);
            Object positions = part.state().read(part.group(), _ -> part.bytes());
            Map<TopicPartition, Long> offsets = offsetsOf(positions);
            List<String> topics = offsets.keySet().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .toList();
            groups.add(new DescribeBackupContent.Group(
                    part.group(), positions instanceof QueuePositions, topics, offsets));
            characters += part.group().length()
                    + offsets.keySet().stream()
                            .mapToLong(each -> each.topic().length() + OFFSET_CHARACTERS)
                            .sum();
        }
        int nextGroup = next == parts.size() ? 0 : next;
        if (fromGroup > 0) {
            return new DescribeBackupContent.Result(
                    manifest.summary(), List.of(), groups, List.of(), List.of(), nextGroup);
        }
        return new DescribeBackupContent.Result(
                manifest.summary(),
                manifest.topics().stream()
                        .sorted(Comparator.comparing(Manifest.Topic::name))
                        .map(topic -> describe(topic, topic.name(), topic.replicationFactor()))
                        .toList(),
                groups,
                List.copyOf(manifest.excluded()),
                manifest.omissions().stream()
                        .map(omission -> new DescribeBackupContent.Lack(
                                omission.topic(), omission.text(), omission.lastBackup()))
                        .toList(),
                nextGroup);
    }

    private List<Part> parts() {
        return states.all().stream()
                .filter(state -> state.layout() instanceof StateLayout.Positions)
                .flatMap(state -> manifest.states().getOrDefault(state.kind(), Map.of()).entrySet().stream()
                        .map(each -> new Part(state, each.getKey(), each.getValue())))
                .sorted(Comparator.comparing((Part part) -> part.state().kind()).thenComparing(Part::group))
                .toList();
    }

    /** The positions of a consumer group or share group, sorted by partition. Empty for other kinds of state. */
    static Map<TopicPartition, Long> offsetsOf(Object state) {
        Map<TopicPartition, Long> offsets = new TreeMap<>();
        if (state instanceof GroupOffsets group) {
            group.offsets().forEach((partition, committed) -> offsets.put(partition, committed.offset()));
        } else if (state instanceof QueuePositions queue) {
            queue.positions().forEach((partition, position) -> offsets.put(partition, position.start()));
        }
        return offsets;
    }

    static DescribeBackupContent.Topic describe(Manifest.Topic topic, String name, int factor) {
        return new DescribeBackupContent.Topic(
                name,
                topic.logs().size(),
                factor,
                topic.bytes(),
                topic.logs().stream().mapToLong(log -> log.end() - log.start()).sum());
    }
}
