package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ShareState;
import io.gokafka.broker.feature.share.StoredShare.Origin;
import io.gokafka.common.request.WriteShareStates.Write;
import java.util.UUID;

/** A record in {@code __share_group_state}. Each is a command that replay rechecks, so decisions need not wait for each other's commits. */
sealed interface ShareRecord {
    /**
     * Raises a state's term.
     *
     * @param startOffset where to start a state that does not exist yet, or -1 not to create it
     */
    record Opened(ShareState.Key key, long term, long startOffset, Origin origin) implements ShareRecord {}

    /** Merges a write, unless it is fenced. */
    record Written(Write write) implements ShareRecord {}

    /** Replaces a state with one in a new epoch, keeping only the dead records before the start offset. */
    record Reset(ShareState.Key key, long startOffset, Origin origin) implements ShareRecord {}

    /**
     * Replaces or deletes a state for an import. Does nothing unless the state still has the epoch and term that the decision saw.
     *
     * @param state carries that epoch and term, both 0 if there was no state. An end offset of -1 means deletion
     * @param partitionTerm tells a later leader whether a recovery followed the import; 0 if unknown
     */
    record Imported(ShareState state, Origin origin, long partitionTerm) implements ShareRecord {}

    /** Deletes a group's states for one topic. */
    record TopicDeleted(String group, UUID topicId) implements ShareRecord {}

    /**
     * Deletes a group's states.
     *
     * @param version the expected {@link ShareStates#version}, or {@link #ANY_VERSION} to delete unconditionally
     */
    record GroupDeleted(String group, long version) implements ShareRecord {
        static final long ANY_VERSION = -1;
    }
}
