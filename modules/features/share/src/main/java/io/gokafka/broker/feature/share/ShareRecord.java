package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.WriteShareStates.Write;
import io.gokafka.broker.feature.share.StoredShare.Origin;
import java.util.UUID;

/**
 * A record of {@code __share_group_state}. Each record is a command that the replay checks again. So decisions need not wait for each other's
 * commits.
 */
sealed interface ShareRecord {
    /**
     * Raises the term of a state.
     *
     * @param startOffset creates a state that does not exist; -1 for no creation
     */
    record Opened(ShareState.Key key, long term, long startOffset, Origin origin) implements ShareRecord {}

    /** Merges a write, unless it is fenced. */
    record Written(Write write) implements ShareRecord {}

    /** Replaces a state by one with a new epoch, which keeps only the dead records before the start offset. */
    record Reset(ShareState.Key key, long startOffset, Origin origin) implements ShareRecord {}

    /**
     * Replaces or deletes a state for an import. Does nothing unless the state still has the epoch and the term that the decision has seen.
     *
     * @param state has the seen epoch and term, both 0 for no state. Its end offset is -1 for a deletion
     * @param partitionTerm shows a later leader whether a recovery has followed the import; 0 if unknown
     */
    record Imported(ShareState state, Origin origin, long partitionTerm) implements ShareRecord {}

    /** Deletes a group's states of one topic. */
    record TopicDeleted(String group, UUID topicId) implements ShareRecord {}

    /**
     * Deletes a group's states.
     *
     * @param version does nothing when the group has another {@link ShareStates#version}; {@link #ANY_VERSION} for no condition
     */
    record GroupDeleted(String group, long version) implements ShareRecord {
        static final long ANY_VERSION = -1;
    }
}
