package io.gokafka.api.request;

/**
 * Deletes a group without members, and the group's offsets.
 *
 * @param group the group
 */
public record DeleteGroup(String group) implements Request<DeleteGroup.Result> {
    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /** It is gone. */
    public record Result() implements Response {}
}
