package io.gokafka.broker.transfer;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.text.Printable;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Admits imported positions only in the order in which they were read. Otherwise a delayed request, or one from a deposed metadata leader,
 * could overwrite a promotion's positions with older ones.
 *
 * <p>Threading: thread-safe; does not block. Call it where the writes are ordered.
 */
public final class ImportGate {
    private static final Comparator<Reading> LATER =
            Comparator.comparingLong(Reading::term).thenComparingLong(Reading::round);

    private record Reading(long term, long round) {}

    private final Supplier<ClusterImage> image;
    private final LongSupplier knownTerm;

    /** By topic ID. */
    private final Map<UUID, Reading> latest = new HashMap<>();

    /** {@code knownTerm} supplies the latest metadata term that this broker knows. */
    public ImportGate(Supplier<ClusterImage> image, LongSupplier knownTerm) {
        this.image = image;
        this.knownTerm = knownTerm;
    }

    /**
     * Records a read of the positions in these partitions.
     *
     * @param topicIds the topics that the sender refers to
     * @throws RequestException {@code FENCED_TERM} if a later read arrived first; {@code UNKNOWN_TOPIC} if a topic is not a mirror topic
     */
    public synchronized void admit(Collection<TopicPartition> partitions, List<UUID> topicIds, long term, long round) {
        ClusterImage now = image.get();
        Reading reading = new Reading(term, round);
        Set<UUID> topics = copiedTopics(now, partitions, Set.copyOf(topicIds));
        if (term < knownTerm.getAsLong()
                || topics.stream().anyMatch(id -> LATER.compare(latest.getOrDefault(id, reading), reading) > 0)) {
            throw new RequestException(ErrorCode.FENCED_TERM, "newer offsets have since been read from the source");
        }
        if (latest.size() > now.copies().all().size()) {
            latest.keySet().removeIf(id -> !now.copies().isReadOnly(id));
        }
        topics.forEach(id -> latest.put(id, reading));
    }

    private static Set<UUID> copiedTopics(ClusterImage image, Collection<TopicPartition> partitions, Set<UUID> meant) {
        return partitions.stream()
                .map(partition -> image.topic(partition.topic())
                        .flatMap(topic -> image.copies().find(topic.id()))
                        .filter(copy ->
                                meant.contains(copy.topic()) && copy.state().isCopying())
                        .orElseThrow(() -> new RequestException(
                                ErrorCode.UNKNOWN_TOPIC,
                                "the coordinator does not recognize '" + Printable.text(partition.topic())
                                        + "' as a mirror or restoring topic"))
                        .topic())
                .collect(Collectors.toSet());
    }
}
