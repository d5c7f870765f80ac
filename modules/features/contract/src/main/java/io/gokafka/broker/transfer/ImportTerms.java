package io.gokafka.broker.transfer;

import io.gokafka.api.TopicPartition;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one import may change.
 *
 * @param importer the name for the audit log, such as {@code link old}
 * @param mirrors the topics whose positions are imported, by name
 * @param ownsTopic whether a name belongs to the importer, because the topic is, was or will be its mirror topic
 * @param promoted the topics that have left the importer; nothing about them is changed
 * @param overwrites whether unmarked settings, ACLs and quotas also follow the other cluster
 * @param term this broker's term as metadata leader
 * @param round increases with each read of the other cluster
 * @param isDryRun whether to change nothing, and report the differences as {@link Finding.Kind#DIFFERS}
 */
public record ImportTerms(
        String importer,
        Map<String, Mirror> mirrors,
        Predicate<String> ownsTopic,
        Set<String> promoted,
        Marks marks,
        boolean overwrites,
        long term,
        long round,
        boolean isDryRun) {
    /**
     * A read-only mirror topic.
     *
     * @param ends the end offset of each partition. Partitions whose positions must not change are omitted
     */
    public record Mirror(UUID id, Map<Integer, Long> ends) {}

    /** The upper bound for imported positions, or empty if the import leaves the partition alone. */
    public Optional<Long> end(TopicPartition partition) {
        return Optional.ofNullable(mirrors.get(partition.topic()))
                .map(mirror -> mirror.ends().get(partition.partition()));
    }

    /** The topic IDs of these partitions. */
    public List<UUID> topicIds(Collection<TopicPartition> partitions) {
        return partitions.stream()
                .flatMap(partition -> Stream.ofNullable(mirrors.get(partition.topic())))
                .map(Mirror::id)
                .distinct()
                .toList();
    }

    /** The IDs of all mirror topics. */
    public List<UUID> topicIds() {
        return mirrors.values().stream().map(Mirror::id).toList();
    }

    /** The same terms for a dry run. */
    public ImportTerms dryRun() {
        return new ImportTerms(importer, mirrors, ownsTopic, promoted, marks, overwrites, term, round, true);
    }
}
