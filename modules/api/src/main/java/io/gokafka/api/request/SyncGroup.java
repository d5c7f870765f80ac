package io.gokafka.api.request;

import java.util.Map;
import java.util.Optional;

/**
 * Gets a classic group member's assignment. The group leader's request supplies the assignments of all members, and the responses wait for
 * it.
 *
 * @param group the group
 * @param memberId the member's ID
 * @param instanceId its instance ID, if it is a static member
 * @param generation the generation that it joined
 * @param protocolType if present, must match the group's protocol type
 * @param protocol if present, must match the selected protocol
 * @param assignments from the leader, the assignments keyed by member ID; otherwise empty. They are not copied, so do not modify them
 */
public record SyncGroup(
        String group,
        String memberId,
        Optional<String> instanceId,
        int generation,
        Optional<String> protocolType,
        Optional<String> protocol,
        Map<String, byte[]> assignments)
        implements Request<SyncGroup.Result> {
    public SyncGroup {
        assignments = Copies.of(assignments);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * The assignment.
     *
     * @param protocolType the group's protocol type
     * @param protocol the selected protocol
     * @param assignment the member's assignment; empty if it has none
     */
    public record Result(String protocolType, String protocol, byte[] assignment) implements Response {}
}
