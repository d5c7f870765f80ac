package io.gokafka.broker.feature.share;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.CloseShareSession;
import io.gokafka.api.request.DeleteShareOffsets;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeQueues;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExtendJobs;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.security.access.Caller;
import io.gokafka.broker.security.access.Changes;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.common.request.CheckShareGroup;
import io.gokafka.common.request.ListShareStates;
import io.gokafka.common.request.MeasureQueues;
import io.gokafka.common.request.OpenShareState;
import io.gokafka.common.request.ReportStalledPartitions;
import io.gokafka.common.request.ResetShareStates;
import io.gokafka.common.request.WriteShareStates;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The permissions that queue requests need, as in Kafka. A worker's requests need not name their topics, so {@link MemberTopics} checks the topic
 * permissions for them.
 */
final class ShareRules {
    private ShareRules() {}

    static void addTo(FeatureRules rules) {
        rules.add(ShareFetch.class, (r, who) -> reads(who, r.group()).ask(r));
        rules.add(ShareAcknowledge.class, (r, who) -> reads(who, r.group()).ask(r));
        rules.add(CloseShareSession.class, (r, who) -> reads(who, r.group()).ask(r));
        rules.add(ReceiveJobs.class, (r, who) -> reads(who, r.queue()).ask(r));
        rules.add(ExtendJobs.class, (r, who) -> reads(who, r.queue()).ask(r));
        rules.add(SettleJobs.class, (r, who) -> reads(who, r.queue()).ask(r));
        rules.add(DescribeShareOffsets.class, ShareRules::describe);
        rules.add(AlterShareOffsets.class, ShareRules::alter);
        rules.add(DeleteShareOffsets.class, ShareRules::delete);
        rules.add(DescribeQueues.class, ShareRules::queues);
        rules.add(OpenShareState.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(WriteShareStates.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(ListShareStates.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(ResetShareStates.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(CheckShareGroup.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(ReportStalledPartitions.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(MeasureQueues.class, (r, who) -> who.mustBeBroker().ask(r));
    }

    private static Caller reads(Caller who, String group) {
        return who.needs(Right.group(Operation.READ, group));
    }

    private static CompletableFuture<DescribeShareOffsets.Result> describe(DescribeShareOffsets request, Caller who) {
        who.needs(Right.group(Operation.DESCRIBE, request.group()));
        Map<TopicPartition, Failure> rejected =
                who.check(Operation.DESCRIBE, request.partitions().orElse(List.of()));
        return who.ask(new DescribeShareOffsets(
                        request.group(), request.partitions().map(who::visible)))
                .thenApply(result -> new DescribeShareOffsets.Result(
                        result.partitions().stream()
                                .filter(each -> who.sees(each.topic()))
                                .toList(),
                        both(rejected, result.failures())));
    }

    private static CompletableFuture<AlterShareOffsets.Result> alter(AlterShareOffsets request, Caller who) {
        who.changes(
                Right.group(Operation.READ, request.group()),
                new TreeMap<>(request.offsets())
                        .entrySet().stream().map(each -> Changes.partition(each.getKey()) + "=" + each.getValue()));
        Map<TopicPartition, Failure> unreadable =
                who.check(Operation.READ, request.offsets().keySet());
        return deniedAdditions(request, who).thenCompose(denied -> {
            Map<TopicPartition, Failure> rejected = both(unreadable, denied);
            Map<TopicPartition, Long> allowed = new HashMap<>(request.offsets());
            allowed.keySet().removeAll(rejected.keySet());
            return who.ask(new AlterShareOffsets(request.group(), allowed))
                    .thenApply(result -> new AlterShareOffsets.Result(both(rejected, result.failures())));
        });
    }

    /** A user who is denied the dead-letter topic cannot add topics to the group; see {@link MemberTopics#checkMayOpen}. */
    private static CompletableFuture<Map<TopicPartition, Failure>> deniedAdditions(
            AlterShareOffsets request, Caller who) {
        if (who.authorizer().hasAll(who.client())) {
            return CompletableFuture.completedFuture(Map.of());
        }
        return who.ask(new DescribeConfig(new DescribeConfig.Resource.Group(request.group())))
                .thenCompose(settings -> {
                    String letters = valueOf(settings, DeadLetter.TOPIC_SETTING).strip();
                    if (letters.isEmpty()
                            || !who.authorizer().isDenied(who.client(), Right.topic(Operation.WRITE, letters))) {
                        return CompletableFuture.completedFuture(Map.of());
                    }
                    List<String> listed =
                            ShareGroupSetting.topics(valueOf(settings, ShareGroupSetting.QUEUE_TOPICS.key()));
                    return usedTopics(request.group(), who)
                            .thenApply(used -> request.offsets().keySet().stream()
                                    .filter(partition ->
                                            !used.contains(partition.topic()) && !listed.contains(partition.topic()))
                                    .collect(Collectors.toMap(
                                            partition -> partition,
                                            partition ->
                                                    MemberTopics.foreignTopic(partition.topic(), request.group()))));
                });
    }

    private static String valueOf(DescribeConfig.Result settings, String name) {
        return settings.entries().stream()
                .filter(entry -> entry.name().equals(name))
                .findFirst()
                .flatMap(DescribeConfig.Entry::value)
                .orElse("");
    }

    private static CompletableFuture<List<String>> usedTopics(String group, Caller who) {
        return who.ask(new DescribeShareOffsets(group, Optional.empty()))
                .thenApply(result ->
                        result.partitions().stream().map(QueueFigures::topic).toList())
                .exceptionallyCompose(failure -> failure.getCause() instanceof RequestException rejection
                                && rejection.code() == ErrorCode.UNKNOWN_GROUP
                        ? CompletableFuture.completedFuture(List.of())
                        : CompletableFuture.failedFuture(failure));
    }

    private static CompletableFuture<DeleteShareOffsets.Result> delete(DeleteShareOffsets request, Caller who) {
        who.changes(
                Right.group(Operation.DELETE, request.group()),
                request.topics().stream().map(topic -> "topic '" + Changes.cut(topic, 255) + "'"));
        Map<String, Failure> rejected = new HashMap<>();
        who.check(
                        Operation.READ,
                        request.topics().stream()
                                .map(topic -> new TopicPartition(topic, 0))
                                .toList())
                .forEach((partition, why) -> rejected.put(partition.topic(), why));
        List<String> allowed = request.topics().stream()
                .filter(topic -> !rejected.containsKey(topic))
                .toList();
        return who.ask(new DeleteShareOffsets(request.group(), allowed))
                .thenApply(result -> new DeleteShareOffsets.Result(both(rejected, result.failures())));
    }

    private static CompletableFuture<DescribeQueues.Result> queues(DescribeQueues request, Caller who) {
        return who.ask(request)
                .thenApply(result -> new DescribeQueues.Result(
                        result.partitions().stream()
                                .filter(each -> who.has(Right.group(Operation.DESCRIBE, each.group()))
                                        && who.sees(each.topic()))
                                .toList(),
                        who.has(Right.cluster(Operation.DESCRIBE)) ? result.omittedGroups() : 0,
                        result.lacksGroups()));
    }

    private static <K> Map<K, Failure> both(Map<K, Failure> rejected, Map<K, Failure> failed) {
        Map<K, Failure> all = new HashMap<>(failed);
        all.putAll(rejected);
        return all;
    }
}
