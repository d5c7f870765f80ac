package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.ClassicHeartbeat;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.DeleteOffsets;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.ListConfiguredGroups;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.api.request.SyncGroup;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.security.access.Caller;
import io.gokafka.broker.security.access.Changes;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.security.audit.ChangeKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The permissions that group requests need: first on the group, then on the topics in the request and the response. */
final class GroupRules {
    private GroupRules() {}

    static void addTo(FeatureRules rules) {
        ResetDetector resets = new ResetDetector();
        rules.add(FindCoordinator.class, (r, who) -> describes(who, r.group()).ask(r));
        rules.add(JoinGroup.class, (r, who) -> reads(who, r.group()).ask(r));
        rules.add(SyncGroup.class, (r, who) -> reads(who, r.group()).ask(r));
        rules.add(ClassicHeartbeat.class, (r, who) -> reads(who, r.group()).ask(r));
        rules.add(
                LeaveGroup.class,
                (r, who) -> reads(who, r.group())
                        .record(Right.group(Operation.READ, r.group()), GroupAudit.of(r), ChangeKind.GROUP)
                        .ask(r));
        rules.add(GroupHeartbeat.class, (r, who) -> heartbeat(r, reads(who, r.group())));
        rules.add(ShareGroupHeartbeat.class, (r, who) -> heartbeat(r, reads(who, r.group())));
        rules.add(CommitOffsets.class, (r, who) -> commit(r, reads(who, r.group()), resets));
        rules.add(FetchOffsets.class, (r, who) -> offsets(r, describes(who, r.group())));
        rules.add(DescribeGroup.class, (r, who) -> describe(r, describes(who, r.group())));
        rules.add(
                DeleteOffsets.class,
                (r, who) -> deleteOffsets(
                        r,
                        who.changes(
                                Right.group(Operation.DELETE, r.group()),
                                r.partitions().stream().map(Changes::partition))));
        rules.add(DeleteGroup.class, (r, who) -> who.change(Right.group(Operation.DELETE, r.group()), r, ""));
        rules.add(
                AlterGroupConfig.class,
                (r, who) -> who.changes(Right.group(Operation.ALTER_CONFIGS, r.group()), GroupAudit.of(r))
                        .ask(r));
        rules.add(ListGroups.class, GroupRules::list);
        rules.add(
                ListConfiguredGroups.class,
                (r, who) -> who.needs(Right.cluster(Operation.DESCRIBE_CONFIGS)).ask(r));
    }

    private static Caller reads(Caller who, String group) {
        return who.needs(Right.group(Operation.READ, group));
    }

    private static Caller describes(Caller who, String group) {
        return who.needs(Right.group(Operation.DESCRIBE, group));
    }

    /**
     * The coordinator takes a few seconds to react to an ACL change. Until then, an assignment may include topics that the member must not
     * see.
     */
    private static CompletableFuture<GroupHeartbeat.Result> heartbeat(GroupHeartbeat request, Caller who) {
        request.topics()
                .ifPresent(topics -> topics.forEach(topic -> who.needs(Right.topic(Operation.DESCRIBE, topic))));
        return who.ask(request)
                .thenApply(result -> new GroupHeartbeat.Result(
                        result.memberEpoch(),
                        result.heartbeatInterval(),
                        result.assignment().map(who::visible)));
    }

    private static CompletableFuture<ShareGroupHeartbeat.Result> heartbeat(ShareGroupHeartbeat request, Caller who) {
        request.topics()
                .ifPresent(topics -> topics.forEach(topic -> who.needs(Right.topic(Operation.DESCRIBE, topic))));
        return who.ask(request)
                .thenApply(result -> new ShareGroupHeartbeat.Result(
                        result.memberEpoch(),
                        result.heartbeatInterval(),
                        result.assignment().map(who::visible)));
    }

    private static CompletableFuture<CommitOffsets.Result> commit(
            CommitOffsets request, Caller who, ResetDetector resets) {
        request.transaction()
                .ifPresent(in -> who.needs(
                        Right.transaction(Operation.WRITE, in.transaction().transactionalId())));
        Map<TopicPartition, Failure> rejected =
                who.check(Operation.READ, request.offsets().keySet());
        if (rejected.isEmpty()) {
            return store(request, who, resets);
        }
        Map<TopicPartition, CommittedOffset> allowed = new HashMap<>(request.offsets());
        allowed.keySet().removeAll(rejected.keySet());
        return allowed.isEmpty()
                ? CompletableFuture.completedFuture(new CommitOffsets.Result(rejected))
                : store(request.withOffsets(allowed), who, resets)
                        .thenApply(result -> new CommitOffsets.Result(both(rejected, result.failures())));
    }

    private static CompletableFuture<CommitOffsets.Result> store(
            CommitOffsets request, Caller who, ResetDetector resets) {
        if (who.isAudited()) {
            audit(request, who, resets);
        }
        return who.ask(request);
    }

    /** A reset that moves offsets forward can look like progress, so progress without a member is audited too. */
    private static void audit(CommitOffsets request, Caller who, ResetDetector resets) {
        Right right = Right.group(Operation.READ, request.group());
        if (request.member().filter(member -> member.epoch() >= 0).isPresent()
                || request.transaction().isPresent()) {
            resets.noteProgress(request);
        } else if (resets.isReset(who.client(), request)) {
            who.record(right, GroupAudit.of(request), ChangeKind.GROUP);
        } else {
            who.recordProgress(right, GroupAudit.of(request));
        }
    }

    private static CompletableFuture<DeleteOffsets.Result> deleteOffsets(DeleteOffsets request, Caller who) {
        Map<TopicPartition, Failure> rejected = who.check(Operation.READ, request.partitions());
        Set<TopicPartition> allowed = new HashSet<>(request.partitions());
        allowed.removeAll(rejected.keySet());
        return who.ask(new DeleteOffsets(request.group(), allowed))
                .thenApply(result -> new DeleteOffsets.Result(both(rejected, result.failures())));
    }

    /** A requested partition is rejected instead of omitted, because a consumer would read that as "no offset" and reset its position. */
    private static CompletableFuture<FetchOffsets.Result> offsets(FetchOffsets request, Caller who) {
        if (request.partitions().isPresent()) {
            request.partitions().get().forEach(each -> who.needs(Right.topic(Operation.DESCRIBE, each.topic())));
            return who.ask(request);
        }
        return who.ask(request).thenApply(result -> {
            Map<TopicPartition, CommittedOffset> offsets = new HashMap<>(result.offsets());
            offsets.keySet().removeIf(each -> !who.sees(each.topic()));
            return new FetchOffsets.Result(offsets, new HashSet<>(who.visible(result.unstable())));
        });
    }

    /** As in Kafka, the payloads that classic members exchange are opaque and are not filtered. */
    private static CompletableFuture<DescribeGroup.Result> describe(DescribeGroup request, Caller who) {
        return who.ask(request)
                .thenApply(group -> new DescribeGroup.Result(
                        group.name(),
                        group.state(),
                        group.epoch(),
                        group.members().stream()
                                .map(member -> seen(member, who))
                                .toList(),
                        group.type(),
                        group.protocolType(),
                        group.protocol()));
    }

    private static DescribeGroup.Member seen(DescribeGroup.Member member, Caller who) {
        DescribeGroup.Details more = member.more();
        return new DescribeGroup.Member(
                member.id(),
                member.clientId(),
                member.remote(),
                member.epoch(),
                member.topics().stream().filter(who::sees).toList(),
                who.visible(member.assigned()),
                new DescribeGroup.Details(
                        more.instanceId(),
                        more.rack(),
                        more.topicPattern(),
                        who.visible(more.target()),
                        more.classic()));
    }

    private static CompletableFuture<ListGroups.Result> list(ListGroups request, Caller who) {
        boolean seesAll = who.has(Right.cluster(Operation.DESCRIBE));
        return who.ask(request)
                .thenApply(result -> new ListGroups.Result(result.groups().stream()
                        .filter(group -> seesAll || who.has(Right.group(Operation.DESCRIBE, group.name())))
                        .toList()));
    }

    private static Map<TopicPartition, Failure> both(
            Map<TopicPartition, Failure> one, Map<TopicPartition, Failure> other) {
        Map<TopicPartition, Failure> all = new HashMap<>(one);
        all.putAll(other);
        return all;
    }
}
