package io.gokafka.broker.security.access;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DeleteOffsets;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.security.audit.ChangeKind;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The rules for the topics in requests and answers of groups. {@link RequestRules} has checked the right on the group. */
final class GroupRules {
    private GroupRules() {}

    /** A pattern may match topics that the member may not see. They are kept from it. */
    static CompletableFuture<GroupHeartbeat.Result> heartbeat(GroupHeartbeat request, Asker who) {
        request.topics()
                .ifPresent(topics -> topics.forEach(topic -> who.needs(Right.topic(Operation.DESCRIBE, topic))));
        return who.ask(request)
                .thenApply(result -> new GroupHeartbeat.Result(
                        result.memberEpoch(),
                        result.heartbeatInterval(),
                        result.assignment().map(partitions -> visible(partitions, who))));
    }

    static CompletableFuture<CommitOffsets.Result> commit(CommitOffsets request, Asker who, Resets resets) {
        request.transaction()
                .ifPresent(in -> who.needs(
                        Right.transaction(Operation.WRITE, in.transaction().transactionalId())));
        Map<TopicPartition, Failure> refused =
                who.check(Operation.READ, request.offsets().keySet());
        if (refused.isEmpty()) {
            return store(request, who, resets);
        }
        Map<TopicPartition, CommittedOffset> allowed = new HashMap<>(request.offsets());
        allowed.keySet().removeAll(refused.keySet());
        return allowed.isEmpty()
                ? CompletableFuture.completedFuture(new CommitOffsets.Result(refused))
                : store(
                                new CommitOffsets(request.group(), request.member(), allowed, request.transaction()),
                                who,
                                resets)
                        .thenApply(result -> new CommitOffsets.Result(both(refused, result.failures())));
    }

    private static CompletableFuture<CommitOffsets.Result> store(CommitOffsets request, Asker who, Resets resets) {
        if (who.authorizer().audits()) {
            audit(request, who, resets);
        }
        return who.ask(request);
    }

    /** A reset that moves offsets forward may look like progress, so progress without a member is written down, too. */
    private static void audit(CommitOffsets request, Asker who, Resets resets) {
        Right right = Right.group(Operation.READ, request.group());
        if (request.member().isPresent() || request.transaction().isPresent()) {
            resets.noteProgress(request);
        } else if (resets.isReset(who.client(), request)) {
            who.record(right, Changes.of(request), ChangeKind.GROUP);
        } else {
            who.authorizer().recordProgress(who.client(), right, who.kind(), Changes.of(request));
        }
    }

    static CompletableFuture<DeleteOffsets.Result> deleteOffsets(DeleteOffsets request, Asker who) {
        Map<TopicPartition, Failure> refused = who.check(Operation.READ, request.partitions());
        Set<TopicPartition> allowed = new HashSet<>(request.partitions());
        allowed.removeAll(refused.keySet());
        return who.ask(new DeleteOffsets(request.group(), allowed))
                .thenApply(result -> new DeleteOffsets.Result(both(refused, result.failures())));
    }

    /** A named partition is refused, not left out: a consumer would take that for "no offset", and begin anew. */
    static CompletableFuture<FetchOffsets.Result> offsets(FetchOffsets request, Asker who) {
        if (request.partitions().isPresent()) {
            request.partitions().get().forEach(each -> who.needs(Right.topic(Operation.DESCRIBE, each.topic())));
            return who.ask(request);
        }
        return who.ask(request).thenApply(result -> {
            Map<TopicPartition, CommittedOffset> offsets = new HashMap<>(result.offsets());
            offsets.keySet().removeIf(each -> !who.sees(each.topic()));
            return new FetchOffsets.Result(offsets, new HashSet<>(visible(result.unstable(), who)));
        });
    }

    /** What classic members have sent each other is opaque and stays, as in Kafka. */
    static CompletableFuture<DescribeGroup.Result> describe(DescribeGroup request, Asker who) {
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

    private static DescribeGroup.Member seen(DescribeGroup.Member member, Asker who) {
        DescribeGroup.Details more = member.more();
        return new DescribeGroup.Member(
                member.id(),
                member.clientId(),
                member.remote(),
                member.epoch(),
                member.topics().stream().filter(who::sees).toList(),
                visible(member.assigned(), who),
                new DescribeGroup.Details(
                        more.instanceId(),
                        more.rack(),
                        more.topicPattern(),
                        visible(more.target(), who),
                        more.classic()));
    }

    static CompletableFuture<ListGroups.Result> list(ListGroups request, Asker who) {
        boolean seesAll = who.has(Right.cluster(Operation.DESCRIBE));
        return who.ask(request)
                .thenApply(result -> new ListGroups.Result(result.groups().stream()
                        .filter(group -> seesAll || who.has(Right.group(Operation.DESCRIBE, group.name())))
                        .toList()));
    }

    static List<TopicPartition> visible(Collection<TopicPartition> partitions, Asker who) {
        return partitions.stream().filter(each -> who.sees(each.topic())).toList();
    }

    private static Map<TopicPartition, Failure> both(
            Map<TopicPartition, Failure> one, Map<TopicPartition, Failure> other) {
        Map<TopicPartition, Failure> all = new HashMap<>(one);
        all.putAll(other);
        return all;
    }
}
