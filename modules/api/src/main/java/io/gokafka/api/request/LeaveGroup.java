package io.gokafka.api.request;

import java.util.List;
import java.util.Optional;

/**
 * Removes members from a group, at their own or an operator's request (KIP-345).
 *
 * @param group the group
 * @param members the members to remove
 */
public record LeaveGroup(String group, List<Member> members) implements Request<LeaveGroup.Result> {
    public LeaveGroup {
        members = List.copyOf(members);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * A member to remove.
     *
     * @param id its member ID; may be empty if there is an instance ID
     * @param instanceId its instance ID, if it is a static member
     * @param reason a human-readable reason; may be empty
     */
    public record Member(String id, Optional<String> instanceId, String reason) {}

    /**
     * The outcome for each member, in request order.
     *
     * @param failures why a member could not be removed or was not found, if so
     */
    public record Result(List<Optional<Failure>> failures) implements Response {
        public Result {
            failures = List.copyOf(failures);
        }
    }
}
