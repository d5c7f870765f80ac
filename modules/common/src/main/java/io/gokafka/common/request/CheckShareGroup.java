package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;

/**
 * Asks whether a share group exists. Inter-broker only.
 *
 * @param group the group's name
 */
public record CheckShareGroup(String group) implements InternalRequest<CheckShareGroup.Result> {
    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /** The result, read from confirmed state. */
    public record Result(boolean exists) implements InternalResponse {}
}
