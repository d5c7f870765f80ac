package io.gokafka.broker.request;

import io.gokafka.api.transport.FetchWatch;
import io.gokafka.api.transport.ReadAdvice;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.Topic;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The topics as this broker knows them, for transports. Transports listen before the core runs; until then there is no topic.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class TopicIndex implements TopicDirectory {
    private volatile @Nullable ClusterDirectory cluster;
    private volatile Supplier<ClusterImage> images = () -> ClusterImage.EMPTY;

    private volatile Optional<Supplier<FetchWatch>> watches = Optional.empty();

    /** Makes an empty one. */
    public TopicIndex() {}

    /** From now on the topics are those of an image, asked for at each look-up. */
    public void follow(Supplier<ClusterImage> newImages) {
        images = newImages;
    }

    @Override
    public Optional<Topic> find(String name) {
        return images.get().topic(name).map(TopicIndex::describe);
    }

    @Override
    public Optional<Topic> find(UUID id) {
        return images.get().topic(id).map(TopicIndex::describe);
    }

    private static Topic describe(ClusterImage.Topic topic) {
        return new Topic(topic.name(), topic.id(), topic.partitionCount());
    }

    void watchBy(Supplier<FetchWatch> source) {
        watches = Optional.of(source);
    }

    @Override
    public Optional<FetchWatch> watch() {
        return watches.map(Supplier::get);
    }

    /** Takes leaders and replicas from there. */
    public void adviseBy(ClusterDirectory directory) {
        cluster = directory;
    }

    @Override
    public Optional<Owner> owner() {
        return Optional.ofNullable(cluster)
                .flatMap(known -> images.get()
                        .broker(known.self())
                        .map(self -> new Owner(known.publicClusterId(), self.number())));
    }

    @Override
    public ReadAdvice advise(String topic, int partition, String rack) {
        ClusterDirectory known = cluster;
        return known == null ? new ReadAdvice.Leader() : known.advise(topic, partition, rack);
    }
}
