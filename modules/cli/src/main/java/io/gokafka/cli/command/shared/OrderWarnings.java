package io.gokafka.cli.command.shared;

import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.ListConfiguredGroups;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.cli.manifest.QueueKeys;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import io.gokafka.common.text.TerminalText;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Warnings about changes that break a queue's key order. Queues that the user may not see are skipped, and a failed lookup never fails the
 * command.
 */
public record OrderWarnings(GokafkaClient client) {
    /** One warning for each ordered queue on a topic that is getting more partitions. */
    public List<String> ofAddedPartitions(String topic) {
        return lookUp(() ->
                ClusterAccess.each(groups(), group -> lookUp(() -> ofAddedPartitions(topic, group))).stream()
                        .flatMap(List::stream)
                        .distinct()
                        .toList());
    }

    private List<String> ofAddedPartitions(String topic, String group) {
        Map<String, String> settings = settingsOf(group);
        boolean isAffected = QueueKeys.isOrdered(settings)
                && (QueueKeys.topicsIn(settings).contains(topic)
                        || client.queues().figures(group).stream()
                                .anyMatch(each -> each.topic().equals(topic)));
        return isAffected
                ? List.of(
                        "queue " + TerminalText.printable(group)
                                + " is ordered by key, and adding partitions remaps the keys of topic " + topic
                                + ", so a key's new jobs can overtake its earlier ones. Pause the producers until the earlier jobs have finished")
                : List.of();
    }

    /** A warning if the redriven queue is ordered. */
    public List<String> ofRedrive(String group) {
        return lookUp(() -> QueueKeys.isOrdered(settingsOf(group))
                ? List.of("queue " + TerminalText.printable(group)
                        + " is ordered by key, but a resent job runs after later jobs with the same key")
                : List.of());
    }

    /** Listing the configured groups needs no coordinator, but requires a cluster permission. */
    private List<String> groups() {
        try {
            return client.ask(new ListConfiguredGroups()).groups();
        } catch (RequestException e) {
            if (e.code() != ErrorCode.CLUSTER_DENIED) {
                throw e;
            }
            return client.groups().list().stream()
                    .filter(group -> group.type() == GroupType.SHARE)
                    .map(ListGroups.Group::name)
                    .toList();
        }
    }

    private Map<String, String> settingsOf(String group) {
        return client.groups().settings(group).stream()
                .collect(Collectors.toMap(
                        DescribeConfig.Entry::name, each -> each.value().orElse("")));
    }

    private static List<String> lookUp(Supplier<List<String>> warnings) {
        try {
            return warnings.get();
        } catch (RequestException e) {
            return switch (e.code()) {
                case GROUP_DENIED, UNKNOWN_GROUP -> List.of();
                default -> unknown(e);
            };
        } catch (OperationTimeoutException e) {
            return unknown(e);
        }
    }

    private static List<String> unknown(RuntimeException cause) {
        return List.of("cannot check whether the change affects a queue ordered by key: " + cause.getMessage());
    }
}
