package io.gokafka.api.request;

import java.util.Optional;

/**
 * A classic group member's heartbeat. Fails with {@code REBALANCE_IN_PROGRESS} if the member must rejoin.
 *
 * @param group the group
 * @param memberId the member's ID
 * @param instanceId its instance ID, if it is a static member
 * @param generation the generation that it joined
 */
public record ClassicHeartbeat(String group, String memberId, Optional<String> instanceId, int generation)
        implements Request<ClassicHeartbeat.Result> {
    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /** The member is still in the group, and need not rejoin. */
    public record Result() implements Response {}
}
