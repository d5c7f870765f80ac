package io.gokafka.broker.security.access;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterReplicationFactor;
import io.gokafka.api.request.AlterThrottle;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterUser;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.ElectLeader;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.api.request.RaiseFeatureLevel;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.RecoverPartition;
import io.gokafka.api.request.RemoveBroker;
import io.gokafka.api.request.Request;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.common.request.JoinCluster;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Describes the changes made by the kernel's requests for the audit log, and provides helpers for features to build their own descriptions.
 * Pure.
 */
public final class Changes {
    /** The maximum number of characters in a name or value that can be stored. */
    public static final int MAX_TEXT_LENGTH = 65_535;

    private Changes() {}

    /**
     * Lazily produces the text of each audit log line. Throws {@link IllegalArgumentException} if the request is not one of the kernel's
     * changes.
     */
    public static Stream<String> of(Request<?> request) {
        return switch (request) {
            case CreateTopic r ->
                Stream.concat(
                                Stream.of(topic(r)),
                                r.configs().entrySet().stream()
                                        .map(each -> "topic '" + cut(r.name(), 255) + "': set "
                                                + setting(each.getKey(), Optional.of(each.getValue()))))
                        .map(trial(r.validateOnly())::concat);
            case DeleteTopic r -> Stream.of(r.id().map(id -> "topic id " + id).orElse(""));
            case CreatePartitions r ->
                Stream.of(trial(r.validateOnly()) + r.total() + " partitions" + placed(r.assignments()));
            case DeleteRecords r ->
                Stream.of("partition " + r.partition()
                        + (r.offset() == DeleteRecords.HIGH_WATERMARK
                                ? ", all records"
                                : " before offset " + r.offset()));
            case AlterTopicConfig r -> settings(r.changes(), r.replace(), r.validateOnly());
            case AlterBrokerConfig r ->
                settings(r.changes(), r.replace(), r.validateOnly())
                        .map(r.broker().map(id -> "broker " + id + ": ").orElse("all brokers: ")::concat);
            case AlterQuotas r ->
                Stream.of(trial(r.validateOnly()) + r.entity() + ": set " + r.set() + ", remove " + r.remove());
            case AlterThrottle r ->
                Stream.of(trial(r.validateOnly()) + "throttle of "
                        + r.broker().map(id -> "broker " + id).orElse("the cluster") + ": send " + rate(r.send())
                        + ", receive " + rate(r.receive()));
            case AlterUser r -> Stream.of(user(r));
            case AlterAcls r ->
                Stream.concat(
                        r.remove().stream().map(filter -> "remove: " + text(filter)),
                        r.add().stream().map(acl -> "add: " + acl));
            case ElectLeader r ->
                Stream.of((r.unclean() ? "unclean" : "preferred") + " leader for " + r.topic() + "-" + r.partition());
            case RecoverPartition r -> Stream.of("leader without loss for " + r.topic() + "-" + r.partition());
            case ReassignPartition r ->
                Stream.of(r.topic() + "-" + r.partition()
                        + r.replicas().map(replicas -> " to " + replicas).orElse(" stays"));
            case AlterReplicationFactor r ->
                Stream.of(trial(r.validateOnly()) + "topic '" + cut(r.topic(), 255) + "': replication factor "
                        + r.replicationFactor());
            case MoveReplicas r ->
                Stream.of(trial(r.validateOnly()) + "move "
                        + r.topic()
                                .map(name -> "topic '" + cut(name, 255) + "'")
                                .orElse("all topics")
                        + r.from().map(id -> " from " + id).orElse("") + (r.to().isEmpty() ? "" : " to " + r.to()));
            case RaiseFeatureLevel r ->
                Stream.of(trial(r.validateOnly()) + "raise the feature level to "
                        + (r.level().isPresent() ? r.level().getAsInt() : "the highest level"));
            case RemoveBroker r -> Stream.of((r.cancel() ? "keep " : "remove ") + r.id());
            case JoinCluster r ->
                Stream.of("broker " + r.id() + " at " + new TreeMap<>(r.endpoints())
                        + r.rack().map(" in rack "::concat).orElse(""));
            default -> throw new IllegalArgumentException(request.getClass().getSimpleName() + " has no text here");
        };
    }

    private static String topic(CreateTopic request) {
        return "topic '" + request.name() + "'"
                + (request.partitions() == 0 ? "" : ", " + request.partitions() + " partitions")
                + (request.replicationFactor() == 0 ? "" : ", replication factor " + request.replicationFactor())
                + placed(request.assignments());
    }

    private static String placed(List<List<BrokerId>> assignments) {
        return assignments.isEmpty() ? "" : " on " + assignments;
    }

    /** Each setting gets its own line, so that a value cannot masquerade as another setting. */
    public static Stream<String> settings(
            List<AlterTopicConfig.Change> changes, boolean replace, boolean validateOnly) {
        return Stream.concat(
                        replace ? Stream.of("delete all settings") : Stream.empty(),
                        changes.stream()
                                .map(change ->
                                        lower(change.operation()) + " " + setting(change.name(), change.value())))
                .map(trial(validateOnly)::concat);
    }

    /** A setting with its value. */
    public static String setting(String name, Optional<String> value) {
        return cut(name, MAX_TEXT_LENGTH)
                + value.map(text -> "=" + cut(text, MAX_TEXT_LENGTH)).orElse("");
    }

    private static String rate(OptionalLong rate) {
        if (rate.isEmpty()) {
            return "unchanged";
        }
        return rate.getAsLong() == AlterThrottle.REMOVE ? "removed" : rate.getAsLong() + " bytes/s";
    }

    private static String user(AlterUser request) {
        List<String> set = request.set().stream()
                .map(each -> each.mechanism().saslName())
                .distinct()
                .toList();
        List<String> removed = request.remove().stream()
                .map(ScramMechanism::saslName)
                .distinct()
                .toList();
        return (set.isEmpty() ? "remove" : "set") + " the password of user '" + request.name() + "'"
                + (set.isEmpty() ? "" : ", set " + set) + (removed.isEmpty() ? "" : ", remove " + removed);
    }

    /** Truncates the topic name, which a request sends once for many partitions. No valid name is longer. */
    public static String partition(TopicPartition partition) {
        return cut(partition.topic(), 255) + "-" + partition.partition();
    }

    /** Truncates client-supplied text. */
    public static String cut(String text, int most) {
        return text.length() <= most ? text : text.substring(0, most) + "...";
    }

    private static String text(AclFilter filter) {
        return String.join(
                " ",
                filter.allows().map(allows -> allows ? "allow" : "deny").orElse("(any rule)"),
                filter.principal().orElse("(any user)"),
                filter.operation().map(Operation::text).orElse("(any operation)"),
                "on",
                filter.type().map(ResourceType::text).orElse("(any resource)"),
                filter.name().map(name -> "'" + name + "'").orElse("(any name)"),
                "(" + lower(filter.patterns()) + ") from",
                filter.host().orElse("(any host)"));
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** The prefix for a request that may be validate-only. */
    public static String trial(boolean validateOnly) {
        return validateOnly ? "validate only: " : "";
    }
}
