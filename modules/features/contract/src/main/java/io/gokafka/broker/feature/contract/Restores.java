package io.gokafka.broker.feature.contract;

import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What other features need to know of the running restore. The feature backups has this in its part of the metadata. Immutable. */
public interface Restores {
    /** Whether some topics belong to a restore that also replaces the positions of groups with members. False for no topic. */
    static boolean isOverClients(ClusterImage image, List<UUID> topics) {
        return allBelongTo(image.part(Restores.class).flatMap(Restores::replacing), image, topics);
    }

    /** Whether some topics belong to the running restore. False for no topic. */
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

    /** The id of the running restore, if that restore replaces existing topics. */
    Optional<UUID> replacing();

    /** The id of the running restore. */
    Optional<UUID> running();
}
