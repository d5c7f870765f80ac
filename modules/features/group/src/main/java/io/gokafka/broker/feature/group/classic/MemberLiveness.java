package io.gokafka.broker.feature.group.classic;

import io.gokafka.api.request.ClassicHeartbeat;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.RequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Handles the heartbeats and departures of classic members. Confined to the state's thread. */
final class MemberLiveness {
    private final LiveGroup group;
    private final Roster roster;

    MemberLiveness(LiveGroup group) {
        this.group = group;
        this.roster = group.roster();
    }

    ClassicHeartbeat.Result heartbeat(ClassicHeartbeat request) {
        LiveMember member = present(request.memberId(), request.instanceId(), request.generation());
        member.renewSession(group.rules().times());
        if (group.phase().isJoining()) {
            throw ClassicGroupErrors.rebalancing(group.name());
        }
        return new ClassicHeartbeat.Result();
    }

    /** Rejects a commit from outside the current generation; see {@link LiveGroup#checkCommit}. */
    void checkCommit(Optional<CommitOffsets.Member> by, boolean inTransaction) {
        int generation = by.map(CommitOffsets.Member::epoch).orElse(-1);
        if (roster.isEmpty() && generation < 0) {
            return; // a consumer with its own assignment, or an operator
        }
        CommitOffsets.Member claimed = by.orElseThrow(() -> ClassicGroupErrors.hasMembers(group.name()));
        LiveMember member = present(claimed.id(), claimed.instanceId(), generation);
        if (group.phase() instanceof Phase.Completing && !inTransaction) {
            // The member has not received its assignment, so it cannot know what to commit.
            throw ClassicGroupErrors.rebalancing(group.name());
        }
        member.renewSession(group.rules().times());
    }

    LeaveGroup.Result leave(LeaveGroup request) {
        int before = roster.size();
        List<Optional<Failure>> failures = new ArrayList<>();
        for (LeaveGroup.Member leaving : request.members()) {
            failures.add(leave(leaving));
        }
        afterRemoval(roster.size() < before, "members left");
        return new LeaveGroup.Result(failures);
    }

    /** Makes the remaining members rejoin, and stops waiting for pending member IDs that have left. */
    void afterRemoval(boolean ofMembers, String why) {
        if (ofMembers) {
            group.rebalance(why);
        } else {
            group.proceedIfComplete();
        }
    }

    private Optional<Failure> leave(LeaveGroup.Member leaving) {
        if (roster.pending().remove(leaving.id()) != null) {
            return Optional.empty();
        }
        try {
            group.remove(leaver(leaving));
            return Optional.empty();
        } catch (RequestException e) {
            return Optional.of(e.failure());
        }
    }

    /** An operator who removes a static member only knows its instance ID. */
    private LiveMember leaver(LeaveGroup.Member leaving) {
        if (leaving.id().isEmpty() && leaving.instanceId().isPresent()) {
            return roster.named(leaving.instanceId().get())
                    .orElseThrow(() -> ClassicGroupErrors.unknownMember(
                            group.name(), leaving.instanceId().get()));
        }
        return roster.checked(leaving.id(), leaving.instanceId());
    }

    private LiveMember present(String id, Optional<String> instance, int generation) {
        LiveMember member = roster.checked(id, instance);
        if (generation != group.generation()) {
            throw ClassicGroupErrors.illegalGeneration(group.name(), generation, group.generation());
        }
        return member;
    }
}
