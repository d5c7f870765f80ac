package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;

/**
 * Asks whether a share group exists. Inter-broker only.
 *
 * @param group the group's name
 */
@Internal
public record CheckShareGroup(String group) implements Request<CheckShareGroup.Result> {
    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /** The result, read from confirmed state. */
    public record Result(boolean exists) implements Response {}
}
