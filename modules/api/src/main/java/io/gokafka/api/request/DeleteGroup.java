package io.gokafka.api.request;

/**
 * Deletes an empty group and its offsets.
 *
 * @param group the group
 */
public record DeleteGroup(String group) implements Request<DeleteGroup.Result> {
    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /** The group was deleted. */
    public record Result() implements Response {}
}
