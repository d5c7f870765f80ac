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
 * What one import may touch.
 *
 * @param importer for the audit log, such as {@code link old}
 * @param copies by name, the topics whose positions are imported
 * @param ownsTopic whether a name belongs to the importer: the topic is a copy, was a copy, or will be one
 * @param promoted the names of the topics that have left the importer. Nothing about those topics is changed any more
 * @param overwrites whether settings, ACLs and quotas without a mark follow the other cluster too
 * @param term in which this broker leads the metadata
 * @param round rises with each reading of the other cluster
 * @param isDryRun whether nothing is changed. What would change is reported as {@link Finding.Kind#DIFFERS}
 */
public record ImportTerms(
        String importer,
        Map<String, Copy> copies,
        Predicate<String> ownsTopic,
        Set<String> promoted,
        Marks marks,
        boolean overwrites,
        long term,
        long round,
        boolean isDryRun) {
    /**
     * A read-only copy of a topic.
     *
     * @param ends by partition, the offset after the last copied record. A partition whose positions must stay as they are is left out
     */
    public record Copy(UUID id, Map<Integer, Long> ends) {}

    /** No imported position lies beyond this offset; empty for a partition that the import leaves alone. */
    public Optional<Long> end(TopicPartition partition) {
        return Optional.ofNullable(copies.get(partition.topic()))
                .map(copy -> copy.ends().get(partition.partition()));
    }

    /** The ids of the topics of some partitions. */
    public List<UUID> topicIds(Collection<TopicPartition> partitions) {
        return partitions.stream()
                .flatMap(partition -> Stream.ofNullable(copies.get(partition.topic())))
                .map(Copy::id)
                .distinct()
                .toList();
    }

    /** The ids of all copies. */
    public List<UUID> topicIds() {
        return copies.values().stream().map(Copy::id).toList();
    }

    /** The same terms for a dry run. */
    public ImportTerms dryRun() {
        return new ImportTerms(importer, copies, ownsTopic, promoted, marks, overwrites, term, round, true);
    }
}
