package io.gokafka.broker.request;

import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.transport.FetchWatch;
import io.gokafka.api.transport.ReadAdvice;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.Topic;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * This broker's view of the topics, for transports. Transports start listening before the core is running, and see no topics until then.
 *
 * <p>Threading: thread-safe.
 */
public final class TopicIndex implements TopicDirectory {
    /** What the core provides in addition to the metadata. */
    public record Source(ClusterDirectory cluster, Supplier<FetchWatch> watches) {}

    private final Supplier<ClusterImage> images;
    private final Supplier<Optional<Source>> source;

    /**
     * Creates an index that queries both suppliers on every lookup.
     *
     * @param source empty until the core is running
     */
    public TopicIndex(Supplier<ClusterImage> images, Supplier<Optional<Source>> source) {
        this.images = images;
        this.source = source;
    }

    @Override
    public Optional<Topic> find(String name) {
        return images.get().topic(name).map(TopicIndex::describe);
    }

    @Override
    public Optional<Topic> find(UUID id) {
        return images.get().topic(id).map(TopicIndex::describe);
    }

    @Override
    public boolean mayAdvertiseTerm(UUID topic, long term) {
        // After an unclean election, clients need the epoch to detect the truncation.
        return term >= images.get().usedOffsets().replacedTerm(topic) || ReplicaGroup.wasLedAloneBetween(0, term);
    }

    private static Topic describe(ClusterImage.Topic topic) {
        return new Topic(topic.name(), topic.id(), topic.partitionCount());
    }

    @Override
    public Optional<FetchWatch> watch() {
        return source.get().map(core -> core.watches().get());
    }

    @Override
    public Optional<Owner> owner() {
        return source.get()
                .map(Source::cluster)
                .flatMap(known -> images.get()
                        .broker(known.self())
                        .map(self -> new Owner(known.publicClusterId(), self.number())));
    }

    @Override
    public ReadAdvice advise(String topic, int partition, String rack) {
        return source.get()
                .map(core -> core.cluster().advise(topic, partition, rack))
                .orElseGet(ReadAdvice.Leader::new);
    }
}
