package io.gokafka.broker.security.access;

import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterUser;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.ElectLeader;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a request is to change, in words for the audit log. Pure. */
final class Changes {
    private Changes() {}

    static String of(CreateTopic request) {
        return trial(request.validateOnly()) + "topic '" + request.name() + "'"
                + (request.configs().isEmpty() ? "" : " with " + request.configs());
    }

    static String of(CreatePartitions request) {
        return trial(request.validateOnly()) + request.total() + " partitions";
    }

    static String of(DeleteRecords request) {
        return "partition " + request.partition()
                + (request.offset() == DeleteRecords.HIGH_WATERMARK
                        ? ", all records"
                        : " before offset " + request.offset());
    }

    static String of(ElectLeader request) {
        return (request.unclean() ? "unclean" : "preferred") + " leader for " + request.topic() + "-"
                + request.partition();
    }

    static String of(ReassignPartition request) {
        return request.topic() + "-" + request.partition()
                + request.replicas().map(replicas -> " to " + replicas).orElse(" stays");
    }

    static String of(AlterQuotas request) {
        return trial(request.validateOnly()) + request.entity() + ": set " + request.set() + ", remove "
                + request.remove();
    }

    static String of(AlterUser request) {
        return (request.set().isEmpty() ? "remove" : "set") + " the password of user '" + request.name() + "'";
    }

    static List<String> of(AlterAcls request) {
        return Stream.concat(
                        request.remove().stream().map(filter -> "remove: " + text(filter)),
                        request.add().stream().map(acl -> "add: " + acl))
                .toList();
    }

    static String ofSettings(List<AlterTopicConfig.Change> changes, boolean validateOnly) {
        return changes.stream()
                .map(change -> lower(change.operation()) + " " + change.name()
                        + change.value().map("="::concat).orElse(""))
                .collect(Collectors.joining(", ", trial(validateOnly), ""));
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

    private static String trial(boolean validateOnly) {
        return validateOnly ? "validate only: " : "";
    }
}
