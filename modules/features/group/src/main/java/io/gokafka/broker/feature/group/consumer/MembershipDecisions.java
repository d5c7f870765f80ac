package io.gokafka.broker.feature.group.consumer;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupHeader;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.Identity;
import io.gokafka.broker.feature.group.state.Member;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.feature.group.state.PartitionSets;
import io.gokafka.broker.feature.group.state.Subscription;
import io.gokafka.broker.feature.group.topics.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Decides a consumer group's membership and heartbeat responses, from its state, the request and the cluster's topics. Rejects a request by
 * throwing {@link RequestException}.
 *
 * @see <a
 *     href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-848%3A+The+Next+Generation+of+the+Consumer+Rebalance+Protocol">KIP-848,
 *     ConsumerGroupHeartbeat API</a>
 */
public record MembershipDecisions(Topics topics, HeartbeatTimes heartbeats) {
    /**
     * Handles a heartbeat that joins, stays in or leaves the group.
     *
     * @param lastOwned the partitions that the member last reported owning, if known
     * @param now the wall-clock time
     */
    public Outcome<GroupHeartbeat.Result> heartbeat(
            Group group,
            GroupHeartbeat request,
            RequestContext caller,
            Optional<? extends Set<TopicPartition>> lastOwned,
            long now) {
        Optional<SortedSet<TopicPartition>> said = request.owned().map(PartitionSets::copyOf);
        Optional<Set<TopicPartition>> owned =
                said.<Set<TopicPartition>>map(o -> o).or(() -> lastOwned.map(o -> o));
        return switch (request.memberEpoch()) {
            case GroupHeartbeat.LEAVE -> leave(group, request, now);
            case GroupHeartbeat.LEAVE_TEMPORARILY -> leaveForAMoment(group, request);
            case GroupHeartbeat.JOIN -> proceed(group, request, caller, joining(group, request, caller), owned, now);
            default -> proceed(group, request, caller, staying(group, request, owned), owned, now);
        };
    }

    /**
     * Removes timed-out members and reacts to topic changes.
     *
     * @param overdue the IDs of the members to remove
     */
    public Outcome<Boolean> maintain(Group group, Collection<String> overdue, long now) {
        List<GroupRecord> changes = List.of();
        if (!overdue.isEmpty()) {
            changes = without(group, overdue, now);
        } else if (isOutdated(group)) {
            changes = update(group, now);
        }
        return new Outcome<>(changes, !changes.isEmpty());
    }

    /** Starts a new epoch only if the partitions have changed, or the members' permissions lead to different targets. */
    private List<GroupRecord> update(Group group, long now) {
        GroupHeader header = presentHeader(group);
        boolean samePartitions = header.partitionCounts().equals(group.header().partitionCounts());
        if (!samePartitions || topics.mayMatchesHaveChanged(group)) {
            Rebalance next = Rebalance.of(group, group.members(), topics, now);
            if (!samePartitions || !next.targets().equals(group.targets())) {
                return PartialRebalance.of(group, next.changes());
            }
        }
        return header.equals(group.header())
                ? List.of()
                : List.of(new GroupRecord.Header(group.name(), Optional.of(header)));
    }

    /** Whether the target assignment is incomplete, or the topics or permissions may have changed since it was computed. */
    public boolean isOutdated(Group group) {
        return group.header().isUnfinished()
                || (!group.members().isEmpty()
                        && (!presentHeader(group).equals(group.header()) || topics.mayMatchesHaveChanged(group)));
    }

    private GroupHeader presentHeader(Group group) {
        return topics.header(
                group, group.members(), group.header().epoch(), group.header().emptySince());
    }

    /** The records that remove these members. In a very large group, some removals may be deferred. */
    public List<GroupRecord> without(Group group, Collection<String> ids, long now) {
        SortedMap<String, Member> remaining = new TreeMap<>(group.members());
        remaining.keySet().removeAll(Set.copyOf(ids));
        List<GroupRecord> changes = new ArrayList<>();
        ids.forEach(id -> changes.add(new GroupRecord.Membership(group.name(), id, Optional.empty())));
        changes.addAll(Rebalance.of(group, remaining, topics, now).changes());
        return PartialRebalance.of(group, changes);
    }

    /** Rejects a new member if the group is full. */
    public void checkRoom(Group group) {
        if (group.members().size() >= heartbeats.settings().maxMembers()) {
            throw new RequestException(
                    ErrorCode.GROUP_FULL,
                    "group " + group.name() + " is full: it already has "
                            + group.members().size() + " members (group-max-members)");
        }
    }

    private Outcome<GroupHeartbeat.Result> leave(Group group, GroupHeartbeat request, long now) {
        String id = request.memberId();
        request.extras().instanceId().ifPresent(name -> StaticMembers.checkNotFenced(group, name, id));
        // Leaving twice succeeds, because the first response may have been lost.
        List<GroupRecord> changes = group.member(id).isEmpty() ? List.of() : without(group, List.of(id), now);
        return left(group, changes, GroupHeartbeat.LEAVE);
    }

    private Outcome<GroupHeartbeat.Result> leaveForAMoment(Group group, GroupHeartbeat request) {
        String id = request.memberId();
        StaticMembers.check(group, request.extras().instanceId().orElse(""), id);
        Member member = group.member(id).orElseThrow(() -> unknown(group, id));
        List<GroupRecord> changes = member.isAway()
                ? List.of()
                : List.of(new GroupRecord.Membership(group.name(), id, Optional.of(member.away())));
        return left(group, changes, GroupHeartbeat.LEAVE_TEMPORARILY);
    }

    private Outcome<GroupHeartbeat.Result> left(Group group, List<GroupRecord> changes, int epoch) {
        return new Outcome<>(
                changes,
                new GroupHeartbeat.Result(epoch, heartbeats.heartbeatInterval(group.name()), Optional.empty()));
    }

    private MemberUpdate joining(Group group, GroupHeartbeat request, RequestContext caller) {
        String id = request.memberId();
        Identity who = MemberDescriptions.identity(
                caller, request.extras().instanceId(), request.extras().rack());
        Duration timeout = MemberDescriptions.rebalanceTimeout(request.rebalanceTimeout());
        Subscription wants = MemberDescriptions.changed(Subscription.to(List.of()), request);
        Member introduced = Member.joining(who, timeout, wants);
        MemberUpdate entrant = StaticMembers.update(group, id, introduced);
        if (entrant.before().isEmpty()) {
            checkRoom(group);
        }
        topics.check(wants);
        return entrant;
    }

    private MemberUpdate staying(Group group, GroupHeartbeat request, Optional<Set<TopicPartition>> owned) {
        String id = request.memberId();
        request.extras().instanceId().ifPresent(name -> StaticMembers.check(group, name, id));
        Member member = group.member(id).orElseThrow(() -> unknown(group, id));
        checkEpoch(group, request, member, owned);
        Subscription wants = MemberDescriptions.changed(member.subscription(), request);
        if (!wants.equals(member.subscription())) {
            topics.check(wants);
        }
        return MemberUpdate.of(group, id, member.wanting(wants));
    }

    /**
     * Also accepts the previous epoch, because the response with the new one may have been lost, provided that the member owns nothing that
     * others may have.
     */
    private static void checkEpoch(
            Group group, GroupHeartbeat request, Member member, Optional<Set<TopicPartition>> owned) {
        int epoch = request.memberEpoch();
        boolean responseLost = epoch == member.previousEpoch()
                && owned.isPresent()
                && owned.get().stream().allMatch(member::holds);
        if (member.classic().isPresent() || (epoch != member.epoch() && !responseLost)) {
            throw fenced(group, request.memberId(), epoch, member.epoch());
        }
    }

    private Outcome<GroupHeartbeat.Result> proceed(
            Group group,
            GroupHeartbeat request,
            RequestContext caller,
            MemberUpdate entrant,
            Optional<Set<TopicPartition>> owned,
            long now) {
        if (entrant.member().subscription().pattern().isPresent()) {
            topics.rights().onRequest(group.name(), entrant.id(), caller);
        }
        MemberUpdate.Progress progress =
                entrant.proceed(group, request.memberEpoch(), request.owned().map(Set::copyOf), topics, now);
        return new Outcome<>(progress.changes(), response(group, request, progress.member(), owned, progress.stable()));
    }

    /** Repeats the assignment until the member reports owning exactly that, because responses may be lost. */
    private GroupHeartbeat.Result response(
            Group group, GroupHeartbeat request, Member next, Optional<Set<TopicPartition>> owned, boolean stable) {
        boolean reported = request.memberEpoch() != GroupHeartbeat.JOIN
                && next.revoking().isEmpty()
                && owned.isPresent()
                && owned.get().equals(next.assigned());
        return new GroupHeartbeat.Result(
                next.epoch(),
                stable && !group.header().awaitsRevocation()
                        ? heartbeats.heartbeatInterval(group.name())
                        : heartbeats.rebalanceInterval(group),
                reported ? Optional.empty() : Optional.of(List.copyOf(next.assigned())));
    }

    public static RequestException unknown(Group group, String memberId) {
        return new RequestException(
                ErrorCode.UNKNOWN_MEMBER,
                "group " + group.name() + " has no member " + memberId + "; rejoin the group");
    }

    public static RequestException fenced(Group group, String memberId, int epoch, int current) {
        return new RequestException(
                ErrorCode.FENCED_MEMBER_EPOCH,
                "epoch " + epoch + " of member " + memberId + " of group " + group.name() + " is stale (current: "
                        + current + "); rejoin the group");
    }
}
