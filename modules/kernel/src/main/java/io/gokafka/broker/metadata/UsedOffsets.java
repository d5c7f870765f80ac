package io.gokafka.broker.metadata;

import io.gokafka.api.OffsetGap;
import io.gokafka.broker.metadata.ClusterRecord.EndsKept;
import io.gokafka.broker.metadata.ClusterRecord.TopicRestored;
import io.gokafka.broker.state.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * The offsets that deleted topics had used, and the gaps with which restores have avoided them. Consumers and checkpoints identify a position by
 * topic name and offset, so they would skip a new record that reused an offset. Immutable.
 *
 * @param ends by topic name, the highest known end of each partition among the deleted topics of that name
 * @param restored the existing and recently deleted topics that a restore has created, by ID
 */
public record UsedOffsets(Map<String, EndsKept> ends, Map<UUID, TopicRestored> restored) {
    /** Nothing is remembered. */
    public static final UsedOffsets NONE = new UsedOffsets(Map.of(), Map.of());

    /** A backup of a restored topic contains its gaps. Only the latest are carried over, and the others count like compacted records. */
    private static final int MAX_INHERITED_GAPS = 3;

    /** The record to commit with a topic's deletion; none if the topic was empty or the feature level is too low. */
    public static List<ClusterRecord> onDeletion(ClusterImage image, ClusterImage.Topic topic, List<Long> ends) {
        long term = IntStream.range(0, topic.partitionCount())
                .mapToObj(partition -> image.leaders().get(new ClusterImage.PartitionKey(topic.id(), partition)))
                .mapToLong(leader -> leader == null ? 0 : leader.term())
                .max()
                .orElse(0);
        return image.level().includes(FeatureLevel.REMOVALS) && ends.stream().anyMatch(end -> end > 0)
                ? List.of(new EndsKept(topic.name(), ends, term))
                : List.of();
    }

    /**
     * The record to commit with the creation of a topic from a backup in which its ID is {@code source} and its partitions have these ends.
     * It also covers the deleted topics' further partitions, which may be added again.
     */
    public TopicRestored onRestore(ClusterRecord.TopicCreated topic, UUID source, List<Long> backupEnds) {
        Optional<EndsKept> replaced = Optional.ofNullable(ends.get(topic.name()));
        int partitions = Math.max(
                backupEnds.size(), replaced.map(kept -> kept.ends().size()).orElse(0));
        return new TopicRestored(
                topic.id(),
                IntStream.range(0, partitions)
                        .mapToObj(partition -> {
                            long end = partition < backupEnds.size() ? backupEnds.get(partition) : 0;
                            List<OffsetGap> earlier = gaps(source, partition).stream()
                                    .filter(gap -> gap.to() <= end)
                                    .toList();
                            List<OffsetGap> gaps = new ArrayList<>(
                                    earlier.subList(Math.max(0, earlier.size() - MAX_INHERITED_GAPS), earlier.size()));
                            gaps.add(new OffsetGap(end, Math.max(end, end(topic.name(), partition))));
                            return List.copyOf(gaps);
                        })
                        .toList(),
                replaced.map(EndsKept::term).orElse(0L));
    }

    /** The highest known term of the topics that a restore has replaced with this one; 0 if there were none. */
    public long replacedTerm(UUID topic) {
        TopicRestored found = restored.get(topic);
        return found == null ? 0 : found.replacedTerm();
    }

    /** The offset below which deleted topics with this name are known to have used a partition's offsets; 0 if nothing is known. */
    public long end(String topic, int partition) {
        EndsKept kept = ends.get(topic);
        return kept == null ? 0 : kept.end(partition);
    }

    /** The gap, possibly empty, between the records that a partition got from a backup and its new ones; none if no restore created it. */
    public Optional<OffsetGap> afterRestored(UUID topic, int partition) {
        List<OffsetGap> all = allGaps(topic, partition);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
    }

    /** The offsets that restores have skipped in a partition, in ascending order. */
    public List<OffsetGap> gaps(UUID topic, int partition) {
        List<OffsetGap> all = allGaps(topic, partition);
        return all.isEmpty() || all.getLast().from() < all.getLast().to() ? all : all.subList(0, all.size() - 1);
    }

    private List<OffsetGap> allGaps(UUID topic, int partition) {
        TopicRestored found = restored.get(topic);
        return found == null || partition < 0 || partition >= found.gaps().size()
                ? List.of()
                : found.gaps().get(partition);
    }
}
