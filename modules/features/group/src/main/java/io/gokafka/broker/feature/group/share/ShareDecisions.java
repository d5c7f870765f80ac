package io.gokafka.broker.feature.group.share;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupState;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.feature.group.state.PartitionSets;
import io.gokafka.broker.feature.group.state.ShareMember;
import io.gokafka.broker.feature.group.topics.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Decides share group membership. The caller has checked that the name does not belong to a consumer group.
 *
 * <p>A member's assignment only changes together with its epoch, so a heartbeat with the previous epoch indicates a lost response, and gets
 * the assignment again.
 *
 * <p>Threading: confined to the state's thread. Rejects a request by throwing {@link RequestException}.
 */
public final class ShareDecisions {
    private static final String PROTOCOL_TYPE = "share";

    private final Topics topics;
    private final ShareTargets targets;
    private final StalledPartitions stalled;
    private final int maxMembers;

    /** Creates the decisions for one coordinator's groups. */
    public ShareDecisions(Topics topics, int maxMembers, CoordinatorClock clock) {
        this.topics = topics;
        this.targets = new ShareTargets(topics);
        this.stalled = new StalledPartitions(topics, clock);
        this.maxMembers = maxMembers;
    }

    /** Lets a member join, stay or leave. */
    public Outcome<ShareGroupHeartbeat.Result> heartbeat(
            Group group, ShareGroupHeartbeat request, RequestContext caller, Duration interval) {
        String id = request.memberId();
        if (request.memberEpoch() == ShareGroupHeartbeat.LEAVE) {
            return new Outcome<>(
                    removal(group, id),
                    new ShareGroupHeartbeat.Result(ShareGroupHeartbeat.LEAVE, Duration.ZERO, Optional.empty()));
        }
        ShareMember before = admitted(group, request, caller);
        ShareMember after = updated(group, before, request, caller);
        List<GroupRecord> changes = new ArrayList<>();
        if (after.epoch() != group.shareEpoch().orElse(0)) {
            changes.add(new GroupRecord.ShareEpoch(group.name(), Optional.of(after.epoch())));
        }
        if (!after.equals(before)) {
            changes.add(new GroupRecord.ShareMembership(group.name(), id, Optional.of(after)));
        }
        boolean isTold = request.topics().isPresent() || request.memberEpoch() != after.epoch();
        return new Outcome<>(
                changes,
                new ShareGroupHeartbeat.Result(
                        after.epoch(),
                        interval,
                        isTold ? Optional.of(List.copyOf(after.assigned())) : Optional.empty()));
    }

    /** Records partitions that no member is fetching from; see {@link StalledPartitions}. */
    public void reportStalled(Group group, List<TopicPartition> partitions, ShareGroupConfig config) {
        stalled.report(group, partitions, config);
    }

    /** Removes a member. Returns no records for an unknown one, so that leaving is idempotent. */
    public static List<GroupRecord> removal(Group group, String memberId) {
        return group.shareMembers().containsKey(memberId)
                ? List.of(
                        new GroupRecord.ShareMembership(group.name(), memberId, Optional.empty()),
                        new GroupRecord.ShareEpoch(
                                group.name(), Optional.of(group.shareEpoch().orElse(0) + 1)))
                : List.of();
    }

    /** Forgets the targets and stalled partitions of each group that {@code isKept} rejects. */
    public void retain(Predicate<String> isKept) {
        targets.retain(isKept);
        stalled.retain(isKept);
    }

    /** A share group's entry in a listing. */
    public static ListGroups.Group brief(Group group) {
        return new ListGroups.Group(
                group.name(), state(group), group.shareMembers().size(), GroupType.SHARE, PROTOCOL_TYPE);
    }

    /** Describes a share group and its members. */
    public static DescribeGroup.Result describe(Group group) {
        List<DescribeGroup.Member> members = group.shareMembers().entrySet().stream()
                .map(member -> describe(member.getKey(), member.getValue()))
                .toList();
        return new DescribeGroup.Result(
                group.name(),
                state(group),
                group.shareEpoch().orElse(0),
                members,
                GroupType.SHARE,
                PROTOCOL_TYPE,
                SimpleAssignor.NAME);
    }

    /** Rejects a consumer group request that names a share group. */
    public static void rejectIfShare(Group group, ErrorCode code) {
        if (group.isShare()) {
            throw new RequestException(
                    code,
                    "group " + group.name() + " is a share group, not a consumer group; use another name or"
                            + " delete the share group");
        }
    }

    private static DescribeGroup.Member describe(String id, ShareMember member) {
        List<TopicPartition> assigned = List.copyOf(member.assigned());
        return new DescribeGroup.Member(
                id,
                member.clientId(),
                member.remote(),
                member.epoch(),
                List.copyOf(member.topics()),
                assigned,
                new DescribeGroup.Details(
                        Optional.empty(), member.rack(), Optional.empty(), assigned, Optional.empty()));
    }

    private static GroupState state(Group group) {
        return group.shareMembers().isEmpty() ? GroupState.EMPTY : GroupState.STABLE;
    }

    /** The stored member, or a blank one if it is joining. */
    private ShareMember admitted(Group group, ShareGroupHeartbeat request, RequestContext caller) {
        ShareMember known = group.shareMembers().get(request.memberId());
        int epoch = request.memberEpoch();
        if (known != null) {
            if (epoch != ShareGroupHeartbeat.JOIN && epoch != known.epoch() && epoch != known.previousEpoch()) {
                throw new RequestException(
                        ErrorCode.FENCED_MEMBER_EPOCH,
                        "member " + request.memberId() + " of share group " + group.name() + " has epoch "
                                + known.epoch() + ", not " + epoch + "; rejoin the group");
            }
            return known;
        }
        if (epoch != ShareGroupHeartbeat.JOIN) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_MEMBER,
                    "share group " + group.name() + " has no member " + request.memberId() + "; rejoin the group");
        }
        if (group.shareMembers().size() >= maxMembers) {
            throw new RequestException(
                    ErrorCode.GROUP_FULL,
                    "share group " + group.name() + " is full: the maximum is " + maxMembers
                            + " members (group-share-max-members)");
        }
        return new ShareMember(
                caller.clientId(), caller.remote(), Optional.empty(), new TreeSet<>(), 0, 0, PartitionSets.NONE, 0);
    }

    private ShareMember updated(Group group, ShareMember before, ShareGroupHeartbeat request, RequestContext caller) {
        SortedSet<String> subscribed =
                request.topics().<SortedSet<String>>map(TreeSet::new).orElse(before.topics());
        SortedSet<TopicPartition> target = PartitionSets.union(
                targets.of(group, request.memberId(), subscribed), stalled.of(group, request.memberId(), subscribed));
        long hash = topicIdHash(target);
        int groupEpoch = group.shareEpoch().orElse(0);
        boolean isReassigned = !target.equals(before.assigned()) || hash != before.topicIdHash();
        boolean isNewEpoch = !subscribed.equals(before.topics()) || (isReassigned && before.epoch() == groupEpoch);
        int epoch = isNewEpoch ? groupEpoch + 1 : groupEpoch;
        boolean joins = request.memberEpoch() == ShareGroupHeartbeat.JOIN;
        return new ShareMember(
                joins ? caller.clientId() : before.clientId(),
                joins ? caller.remote() : before.remote(),
                request.rack().or(before::rack),
                subscribed,
                epoch,
                epoch == before.epoch() ? before.previousEpoch() : request.memberEpoch(),
                target,
                hash);
    }

    private long topicIdHash(SortedSet<TopicPartition> partitions) {
        return partitions.stream()
                .map(TopicPartition::topic)
                .distinct()
                .flatMap(topic -> topics.mark(topic).stream())
                .mapToLong(
                        mark -> mark.id().getMostSignificantBits() ^ mark.id().getLeastSignificantBits())
                .sum();
    }
}
