package io.gokafka.broker.feature.group;

import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.broker.security.access.Changes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Formats group requests as audit log lines. Pure. */
final class GroupAudit {
    private GroupAudit() {}

    static Stream<String> of(AlterGroupConfig request) {
        return Changes.settings(request.changes(), request.replace(), request.validateOnly());
    }

    static Stream<String> of(LeaveGroup request) {
        return request.members().stream()
                .map(member -> "remove member '" + member.id() + "'"
                        + member.instanceId()
                                .map(id -> ", instance '" + id + "'")
                                .orElse("")
                        + (member.reason().isEmpty() ? "" : ": " + member.reason()));
    }

    /** One line for each topic. */
    static Stream<String> of(CommitOffsets request) {
        Map<String, StringJoiner> byTopic = new LinkedHashMap<>();
        new TreeMap<>(request.offsets())
                .forEach((partition, offset) -> byTopic.computeIfAbsent(
                                partition.topic(),
                                topic -> new StringJoiner(", ", "offsets of topic '" + topic + "': ", ""))
                        .add(partition.partition() + "=" + offset.offset()));
        return byTopic.values().stream().map(StringJoiner::toString);
    }
}
