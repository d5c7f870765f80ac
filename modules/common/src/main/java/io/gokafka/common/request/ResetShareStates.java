package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.List;
import java.util.UUID;

/**
 * Atomically replaces or deletes a share group's stored states. Inter-broker only.
 *
 * @param group the share group
 * @param starts the states to reset
 * @param deletedTopics the topics whose states to delete
 * @param deleteAll whether to delete all of the group's states
 */
public record ResetShareStates(String group, List<Start> starts, List<UUID> deletedTopics, boolean deleteAll)
        implements InternalRequest<ResetShareStates.Result> {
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

    /** The change has been committed. */
    public record Result() implements InternalResponse {}
}
