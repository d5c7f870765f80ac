package io.gokafka.cli.command.links;

import io.gokafka.api.request.CheckLink;
import java.util.List;
import java.util.OptionalLong;

/** The JSON view of what a link would copy. */
record PlanJson(
        String sourceClusterId,
        int groups,
        int queues,
        int schemas,
        int acls,
        int quotas,
        List<String> users,
        List<String> notes,
        List<String> differences,
        List<String> unchecked,
        List<String> obstacles,
        List<Topic> topics) {
    record Topic(String name, int partitions, long offsets, OptionalLong bytes) {}

    static PlanJson of(CheckLink.Result plan) {
        List<Topic> topics = plan.topics().stream()
                .map(topic -> new Topic(topic.name(), topic.partitions(), topic.offsets(), topic.bytes()))
                .toList();
        return new PlanJson(
                plan.sourceClusterId(),
                plan.groups(),
                plan.queues(),
                plan.schemas(),
                plan.acls(),
                plan.quotas(),
                plan.users(),
                plan.notes(),
                plan.differences(),
                plan.unchecked(),
                plan.obstacles(),
                topics);
    }
}
