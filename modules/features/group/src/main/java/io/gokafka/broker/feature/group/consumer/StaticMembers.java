package io.gokafka.broker.feature.group.consumer;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.Member;
import java.util.Optional;

/** Static membership (KIP-345): a process that returns under the same instance ID gets its assignment back. Pure. */
public final class StaticMembers {
    private StaticMembers() {}

    /**
     * Identifies a joining member as new, rejoining, or the successor of a static member that left temporarily. Throws {@code
     * UNRELEASED_INSTANCE_ID} if its instance ID is in use.
     */
    public static MemberUpdate update(Group group, String id, Member introduced) {
        Optional<String> formerId =
                introduced.identity().instanceId().flatMap(group::memberIdOf).filter(former -> !former.equals(id));
        if (formerId.isEmpty()) {
            // A rejoining member gets its state back, and so keeps the partitions that no other member may have.
            Member member =
                    group.member(id).map(m -> m.introducedAs(introduced)).orElse(introduced);
            return MemberUpdate.of(group, id, member);
        }
        Member former = group.member(formerId.get()).orElseThrow();
        // A static classic-protocol member never announces that it is leaving, so its successor takes over at once, as
        // in a classic group.
        boolean bothAssigned =
                former.classic().isEmpty() && introduced.classic().isEmpty();
        if (bothAssigned && !former.isAway()) {
            throw new RequestException(
                    ErrorCode.UNRELEASED_INSTANCE_ID,
                    "static member " + introduced.identity().instanceId().orElse("") + " of group " + group.name()
                            + " is still active as " + formerId.get() + "; stop it or wait for its session to expire");
        }
        return new MemberUpdate(id, former.introducedAs(introduced), Optional.of(former), formerId);
    }

    /** Throws {@code UNKNOWN_MEMBER} if no member has this instance ID, and otherwise behaves like {@link #checkNotFenced}. */
    public static void check(Group group, String instanceId, String memberId) {
        if (group.memberIdOf(instanceId).isEmpty()) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_MEMBER,
                    "group " + group.name() + " has no static member " + instanceId + "; rejoin the group");
        }
        checkNotFenced(group, instanceId, memberId);
    }

    /** Throws {@code FENCED_INSTANCE_ID} if another member has the instance ID. */
    public static void checkNotFenced(Group group, String instanceId, String memberId) {
        if (group.memberIdOf(instanceId).filter(id -> !id.equals(memberId)).isPresent()) {
            throw new RequestException(
                    ErrorCode.FENCED_INSTANCE_ID,
                    "static member " + instanceId + " of group " + group.name() + " no longer has member ID " + memberId
                            + ": another process has taken over");
        }
    }
}
