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
 * A feature's extension of the cluster metadata: its record kinds, their replay and snapshot, and its checks on the kernel's decisions
 * about topics.
 *
 * <p>Lifecycle: {@link java.util.ServiceLoader} creates one instance per process, including for the commands that read a stopped broker's
 * data, so a part must be stateless.
 *
 * <p>Threading: any thread may call these methods, which must be pure and fast. Errors: a check rejects a request by throwing
 * {@link RequestException}.
 */
@Unstable
public interface MetadataPart {
    /**
     * A kind of record. Its type and version form the record's key in the log.
     *
     * @param type 64 to 95 if a broker without the feature may store and forward the record unread, 96 to 127 if such a broker must stop.
     *     Lower types belong to the kernel or predate this rule. Plugins may use only 80 to 95
     * @param version 1 to 127
     * @param needs the lowest feature level at which all brokers can read the record
     */
    record Kind(int type, int version, FeatureLevel needs) {
        byte[] key() {
            return new byte[] {(byte) type, (byte) version};
        }
    }

    /** Reads the value of one kind. Throws {@link IOException} or {@link IllegalArgumentException} if it is corrupt. */
    @FunctionalInterface
    interface Reader {
        /** Reads what {@link ClusterRecord.OfFeature#writeTo} has written. */
        ClusterRecord.OfFeature read(DataInputStream in) throws IOException;
    }

    /** The part's state on one replica. It must depend only on the applied records. Confined to the state machine's thread. */
    interface State {
        /** The part's kinds of records. No other part may have one of these kinds. */
        Map<Kind, Reader> readers();

        /**
         * Applies a committed record, including those of the kernel and of other parts. Of these, only {@link ClusterRecord.TopicDeleted}
         * and {@link ClusterRecord.OwnerDeleted} keep their order relative to this part's records in the snapshot of a broker without the
         * feature.
         */
        void apply(ClusterRecord change);

        /** An immutable view of the current state, for {@link ClusterImage#part}. Called after every metadata change. */
        Object view();

        /** The records that rebuild this state in a snapshot, which sorts them by type. Empty if the feature has never been used. */
        List<ClusterRecord> records();
    }

    /** The state before the first record; empty for a part without records. */
    default Optional<State> newState() {
        return Optional.empty();
    }

    /**
     * Rejects access to a topic that must not be served now. Called on the hot path. To block a topic that is not a read-only copy, write a
     * record of a type that stops brokers without the feature.
     */
    default void checkServe(ClusterImage image, ClusterImage.Topic topic) {}

    /** Validates the name of a topic that a client creates. */
    default void checkCreate(ClusterImage image, String topic) {}

    /**
     * Validates the settings of a new or changed topic. Each value is already well-formed. The image predates the change, so it does not
     * contain a new topic.
     */
    default void checkSettings(ClusterImage image, String topic, Map<String, String> configs) {}

    /**
     * Validates the partition counts, replication factors and settings that topics would have after a change. The image predates the
     * change.
     */
    default void checkPlan(ClusterImage image, TopicPlan plan) {}

    /** Checks that a client may add partitions to the topic. */
    default void checkAddPartitions(ClusterImage image, ClusterImage.Topic topic) {}

    /**
     * Checks that a client may change a topic's partitions, or a setting that copies take from their source. {@code what} describes the
     * change.
     */
    default void checkChange(ClusterImage image, ClusterImage.Topic topic, String what) {}

    /** Checks that a client may delete a read-only copy. */
    default void checkDeleteCopy(ClusterImage image, ClusterImage.Topic topic) {}

    /**
     * Whether retention is disabled for an owner's read-only copies. The result must not change while the owner exists. For other topics,
     * write {@link ClusterRecord.RetentionPaused}.
     */
    default boolean keepsCopiesOf(ClusterImage image, UUID owner) {
        return false;
    }

    /** The age in milliseconds beyond which a topic's retention must not wait for anything; {@link Long#MAX_VALUE} for no limit. */
    default long maxRetentionMillis(ClusterImage image, String topic) {
        return Long.MAX_VALUE;
    }

    /** Whether this part knows the id as an owner of {@link Copies}. */
    default boolean hasOwner(ClusterImage image, UUID id) {
        return false;
    }

    /** The records to commit in the same batch as an operator's placement of some partitions. The image predates the batch. */
    default List<ClusterRecord> onPlacement(ClusterImage image, UUID topic, List<Integer> partitions) {
        return List.of();
    }
}
