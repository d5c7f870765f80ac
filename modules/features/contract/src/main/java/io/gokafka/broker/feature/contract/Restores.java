package io.gokafka.broker.feature.contract;

import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What other features need to know about the running restore. The backups feature keeps it in its part of the metadata. Immutable. */
public interface Restores {
    /** Whether the topics belong to a restore that also replaces the positions of active groups. False for an empty list. */
    static boolean isOverClients(ClusterImage image, List<UUID> topics) {
        return allBelongTo(image.part(Restores.class).flatMap(Restores::replacing), image, topics);
    }

    /** Whether the topics belong to the running restore. False for an empty collection. */
    static boolean areBeingRestored(ClusterImage image, Collection<UUID> topics) {
        return allBelongTo(image.part(Restores.class).flatMap(Restores::running), image, topics);
    }

    private static boolean allBelongTo(Optional<UUID> restore, ClusterImage image, Collection<UUID> topics) {
        return restore.isPresent()
                && !topics.isEmpty()
                && topics.stream()
                        .allMatch(topic -> image.copies()
                                .find(topic)
                                .map(ClusterRecord.CopySet::owner)
                                .equals(restore));
    }

    /** The ID of the running restore, if it replaces existing topics. */
    Optional<UUID> replacing();

    /** The ID of the running restore. */
    Optional<UUID> running();
}
