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
import org.jspecify.annotations.Nullable;

/**
 * This broker's view of the topics, for transports. Transports start listening before the core is running, and see no topics until then.
 *
 * <p>Threading: thread-safe.
 */
public final class TopicIndex implements TopicDirectory {
    private volatile @Nullable ClusterDirectory cluster;
    private volatile Supplier<ClusterImage> images = () -> ClusterImage.EMPTY;

    private volatile Optional<Supplier<FetchWatch>> watches = Optional.empty();

    /** Creates an empty index. */
    public TopicIndex() {}

    /** Sets the source of the metadata image, which is queried on every lookup from now on. */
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

    @Override
    public boolean mayAdvertiseTerm(UUID topic, long term) {
        // After an unclean election, clients need the epoch to detect the truncation.
        return term >= images.get().usedOffsets().replacedTerm(topic) || ReplicaGroup.wasLedAloneBetween(0, term);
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

    /** Sets the source of leader and replica information. */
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
