package io.gokafka.api.request;

/**
 * Asks whether a share group exists. Only brokers may ask.
 *
 * @param group the group's name
 */
public record CheckShareGroup(String group) implements Request<CheckShareGroup.Result> {
    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /** The answer, from confirmed state. */
    public record Result(boolean exists) implements Response {}
}
