package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.List;
import java.util.UUID;

/**
 * Replaces or deletes stored states of a share group, all at once. Only brokers may ask.
 *
 * @param group the share group
 * @param starts the states that begin anew
 * @param deletedTopics the topics whose states are deleted
 * @param deleteAll whether all states of the group are deleted
 */
@Internal
public record ResetShareStates(String group, List<Start> starts, List<UUID> deletedTopics, boolean deleteAll)
        implements Request<ResetShareStates.Result> {
    public ResetShareStates {
        starts = List.copyOf(starts);
        deletedTopics = List.copyOf(deletedTopics);
    }

    /** The leader of the group's partition of {@code __share_group_state}. */
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The new start offset of a partition. */
    public record Start(UUID topicId, int partition, long offset) {}

    /** The change is stored. */
    public record Result() implements Response {}
}
