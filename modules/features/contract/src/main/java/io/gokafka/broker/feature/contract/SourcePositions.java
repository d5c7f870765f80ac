package io.gokafka.broker.feature.contract;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.GroupType;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.metadata.ClusterImage;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;

/**
 * Holds back a group that starts on a mirror topic before its position has arrived from the source. Without a position, it would begin at
 * the end of the topic and skip its backlog. The links feature supplies the check, and without that feature no group waits.
 *
 * <p>Threading: thread-safe; nothing blocks.
 */
public final class SourcePositions {
    /** Asks the sources of mirror topics. */
    public interface Check {
        /** See {@link SourcePositions#confirmNone}. */
        CompletableFuture<Void> confirmNone(
                ClusterImage image, GroupType type, String group, Collection<TopicPartition> partitions);
    }

    private volatile Check check = (_, _, _, _) -> CompletableFuture.allOf();

    private SourcePositions() {}

    /** The broker's single instance, which a feature may keep. */
    public static SourcePositions of(FeatureContext context) {
        return context.shared(SourcePositions.class, SourcePositions::new);
    }

    /** Sets the check. Called at most once, while features are installed. */
    public void checkWith(Check sources) {
        check = sources;
    }

    /**
     * Completes within about a second if no link has a position to copy for these partitions, and at once if none of them is a mirror.
     * Fails with {@code OVERLOADED}, like a coordinator that is loading, while a position is yet to be copied or the source cannot tell.
     *
     * @param image the metadata from before the caller looked for the positions, so that a promotion in between is not missed
     * @param type {@link GroupType#SHARE} for a queue's positions, and any other type for committed offsets
     * @param partitions those in which the group has no position on this cluster
     */
    public CompletableFuture<Void> confirmNone(
            ClusterImage image, GroupType type, String group, Collection<TopicPartition> partitions) {
        return check.confirmNone(image, type, group, partitions);
    }
}
