package io.gokafka.broker.coordinator;

import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.IndexedImage;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * The topics in this broker's copy of the cluster metadata.
 *
 * <p>Threading: thread-safe.
 */
public final class ImageTopics implements TopicView {
    private final Supplier<IndexedImage> images;
    private final BiPredicate<ClusterImage, UUID> isBeingRestored;
    private final BiPredicate<ClusterImage, UUID> isFilledByRestore;
    private volatile Named named = new Named(ClusterImage.EMPTY, Set.of());

    /** Creates a view that reads the current image on each call. */
    public ImageTopics(Supplier<IndexedImage> images) {
        this(images, (_, _) -> false, (_, _) -> false);
    }

    /** The predicates implement {@link #isBeingRestored} and {@link #isFilledByRestore} for a topic ID. */
    public ImageTopics(
            Supplier<IndexedImage> images,
            BiPredicate<ClusterImage, UUID> isBeingRestored,
            BiPredicate<ClusterImage, UUID> isFilledByRestore) {
        this.images = images;
        this.isBeingRestored = isBeingRestored;
        this.isFilledByRestore = isFilledByRestore;
    }

    @Override
    public OptionalInt partitionCount(String topic) {
        return images.get()
                .image()
                .topic(topic)
                .map(t -> OptionalInt.of(t.partitionCount()))
                .orElse(OptionalInt.empty());
    }

    @Override
    public Optional<TopicMark> mark(String topic) {
        IndexedImage latest = images.get();
        return latest.image().topic(topic).map(t -> new TopicMark(t.id(), latest.index()));
    }

    @Override
    public boolean isReadOnlyCopy(String topic) {
        ClusterImage image = images.get().image();
        return !image.copies().all().isEmpty()
                && image.topic(topic)
                        .filter(found -> image.copies().isReadOnly(found.id()))
                        .isPresent();
    }

    @Override
    public boolean isBeingRestored(String topic) {
        return isCopyThat(isBeingRestored, topic);
    }

    @Override
    public boolean isFilledByRestore(String topic) {
        return isCopyThat(isFilledByRestore, topic);
    }

    private boolean isCopyThat(BiPredicate<ClusterImage, UUID> condition, String topic) {
        ClusterImage image = images.get().image();
        return !image.copies().all().isEmpty()
                && image.topic(topic)
                        .filter(found -> condition.test(image, found.id()))
                        .isPresent();
    }

    @Override
    public boolean isGone(TopicMark topic) {
        IndexedImage latest = images.get();
        return latest.index() >= topic.index() && !latest.image().topicNames().containsKey(topic.id());
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // images are immutable, so any change yields a new object
    public Set<String> names() {
        ClusterImage image = images.get().image();
        Named last = named;
        if (last.image != image) {
            last = new Named(image, Set.copyOf(image.topics().keySet()));
            named = last;
        }
        return last.names;
    }

    private record Named(ClusterImage image, Set<String> names) {}
}
