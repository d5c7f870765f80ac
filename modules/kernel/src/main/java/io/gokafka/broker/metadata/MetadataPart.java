package io.gokafka.broker.metadata;

import io.gokafka.api.stability.Unstable;
import io.gokafka.broker.state.FeatureLevel;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A feature's part of the cluster's metadata: its records, their replay and snapshot, and its say in the kernel's decisions about topics.
 *
 * <p>Lifecycle: {@link java.util.ServiceLoader} makes one object for the whole process, also for the commands that read a stopped broker's data. So a
 * part has no state.
 *
 * <p>Threading: any thread calls these methods, which are pure and quick. Errors: a check refuses by a {@link RequestException}.
 */
@Unstable
public interface MetadataPart {
    /**
     * A kind of record. The type and the version are the record's key in the log.
     *
     * @param type 64 to 95 for a record that a broker without the feature stores and passes on. 96 to 127 for a record that stops such a broker. Lower
     *     types are the kernel's, or are older than this rule. Plugins have 80 to 95, and no other types
     * @param version 1 to 127
     * @param needs the level from which on all brokers can read the record
     */
    record Kind(int type, int version, FeatureLevel needs) {
        byte[] key() {
            return new byte[] {(byte) type, (byte) version};
        }
    }

    /** Reads the value of one kind. Throws {@link IOException} or {@link IllegalArgumentException} for a damaged value. */
    @FunctionalInterface
    interface Reader {
        /** Reads what {@link ClusterRecord.OfFeature#writeTo} has written. */
        ClusterRecord.OfFeature read(DataInputStream in) throws IOException;
    }

    /** The part's state on one replica. The state depends on the applied records alone. For the metadata's thread. */
    interface State {
        /** The part's kinds of records. No other part may have one of these kinds. */
        Map<Kind, Reader> readers();

        /**
         * Applies a committed record. Gets the records of the kernel and of the other parts too. Of those records, a broker without the feature keeps only
         * {@link ClusterRecord.TopicDeleted} and {@link ClusterRecord.OwnerDeleted} in their order with the part's records.
         */
        void apply(ClusterRecord change);

        /** The state now, immutable, for {@link ClusterImage#part}. Is called after each change of the metadata. */
        Object view();

        /** The records that lead to this state, for a snapshot, which sorts the records by type. None for a feature that was never used. */
        List<ClusterRecord> records();
    }

    /** The state before the first record; empty for a part without records. */
    default Optional<State> newState() {
        return Optional.empty();
    }

    /**
     * Refuses a topic that is not served now. Is on the path of every record. To refuse a topic that is no read-only copy, write a record of a type that
     * stops a broker without the feature.
     */
    default void checkServe(ClusterImage image, ClusterImage.Topic topic) {}

    /** Refuses a name for a client's new topic. */
    default void checkCreate(ClusterImage image, String topic) {}

    /** Refuses the settings of a new or a changed topic. Each value is well-formed. The image has the settings before the change, and lacks a new topic. */
    default void checkSettings(ClusterImage image, String topic, Map<String, String> configs) {}

    /** Refuses the partitions, replication factors or settings that topics would have after a change. The image is that before the change. */
    default void checkPlan(ClusterImage image, TopicPlan plan) {}

    /** Refuses the partitions that a client adds to a topic. */
    default void checkAddPartitions(ClusterImage image, ClusterImage.Topic topic) {}

    /** Refuses a client's change of a topic's partitions, or of a setting that copies take from their source. {@code what} names that change. */
    default void checkChange(ClusterImage image, ClusterImage.Topic topic, String what) {}

    /** Refuses a client's deletion of a read-only copy. */
    default void checkDeleteCopy(ClusterImage image, ClusterImage.Topic topic) {}

    /**
     * Whether retention deletes nothing of an owner's read-only copies. The answer must not change while the owner exists. For other topics, write {@link
     * ClusterRecord.RetentionPaused}.
     */
    default boolean keepsCopiesOf(ClusterImage image, UUID owner) {
        return false;
    }

    /** Whether this part has an owner of {@link Copies} with an id. */
    default boolean hasOwner(ClusterImage image, UUID id) {
        return false;
    }

    /** The records to commit in the same batch as an operator's placement of some partitions. The image is that before the batch. */
    default List<ClusterRecord> onPlacement(ClusterImage image, UUID topic, List<Integer> partitions) {
        return List.of();
    }
}
