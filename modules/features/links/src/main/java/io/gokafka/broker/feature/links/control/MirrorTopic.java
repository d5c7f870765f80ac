package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.CopyState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A snapshot of one of a link's topics.
 *
 * @param record the topic's metadata record
 * @param partitions those whose leaders responded, in partition order
 */
record MirrorTopic(CopySet record, int partitionCount, List<CopyStatus> partitions) {
    /** A link's existing topics, sorted by name. Promoted topics have no partitions here. */
    static List<MirrorTopic> allOf(ClusterImage image, UUID link, Map<ClusterImage.PartitionKey, CopyStatus> reports) {
        return image.copies().ownedBy(link).stream()
                .flatMap(record -> of(image, record, record.state() == CopyState.PROMOTED ? Map.of() : reports))
                .toList();
    }

    /** A link's promoted topics, with their end offsets as of the promotion. */
    static List<MirrorTopic> promotedOf(
            ClusterImage image, UUID link, Map<ClusterImage.PartitionKey, CopyStatus> reports) {
        return image.copies().ownedBy(link).stream()
                .filter(record -> record.state() == CopyState.PROMOTED)
                .flatMap(record -> of(image, record, reports))
                .toList();
    }

    private static Stream<MirrorTopic> of(
            ClusterImage image, CopySet record, Map<ClusterImage.PartitionKey, CopyStatus> reports) {
        return image.topic(record.topic()).stream()
                .map(topic -> new MirrorTopic(
                        record,
                        topic.partitionCount(),
                        IntStream.range(0, topic.partitionCount())
                                .mapToObj(p -> new ClusterImage.PartitionKey(topic.id(), p))
                                .flatMap(key -> Stream.ofNullable(reports.get(key)))
                                .toList()));
    }

    String name() {
        return record.name();
    }

    UUID id() {
        return record.topic();
    }

    CopyState state() {
        return record.state();
    }

    /** Whether every partition's leader responded. */
    boolean isComplete() {
        return partitions.size() == partitionCount;
    }

    /** Whether a source topic is the one being mirrored, and not a later topic with the same name. */
    boolean isOf(UUID sourceTopic) {
        return record.sourceTopic().map(sourceTopic::equals).orElse(true);
    }

    TopicPartition partition(CopyStatus status) {
        return new TopicPartition(name(), status.partition());
    }

    Stream<TopicPartition> allPartitions() {
        return IntStream.range(0, partitionCount).mapToObj(p -> new TopicPartition(name(), p));
    }

    /** Asks the source for the start and end offsets of these topics' partitions. */
    static Map<TopicPartition, Outcome<SourceLogs.Bounds>> bounds(Source source, List<MirrorTopic> mirrors) {
        return mirrors.isEmpty()
                ? Map.of()
                : source.logs()
                        .bounds(mirrors.stream()
                                .flatMap(MirrorTopic::allPartitions)
                                .toList());
    }

    /** Like {@link #bounds}, for the partitions that the source topics with these names have now. */
    static Map<TopicPartition, Outcome<SourceLogs.Bounds>> presentBounds(Source source, List<MirrorTopic> mirrors) {
        Set<String> names = mirrors.stream().map(MirrorTopic::name).collect(Collectors.toSet());
        return names.isEmpty()
                ? Map.of()
                : source.logs()
                        .bounds(Stream.concat(
                                        mirrors.stream().flatMap(MirrorTopic::allPartitions),
                                        source.topics().list().stream()
                                                .filter(topic -> names.contains(topic.name()))
                                                .flatMap(topic -> IntStream.range(0, topic.partitions())
                                                        .mapToObj(p -> new TopicPartition(topic.name(), p))))
                                .distinct()
                                .toList());
    }
}
