package io.gokafka.broker.admin;

import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.decision.DeletionGuards;
import java.util.Map;
import java.util.TreeMap;

/**
 * A plan to delete all of a topic's current records.
 *
 * @param ends the offsets for {@link io.gokafka.api.request.DeleteRecords}, in partition order
 */
public record TopicEmptying(Metadata.Topic topic, Map<TopicPartition, Long> ends, RecordLoss loss) {
    /**
     * Blocks, and changes nothing. Throws {@link RequestException} if the topic's settings forbid deletion or a partition does not respond.
     */
    public static TopicEmptying plan(ClusterAccess cluster, String name) {
        Metadata.Topic topic = cluster.topic(name);
        check(name, topic.configs());
        Map<TopicPartition, Long> ends = new TreeMap<>();
        ClusterAccess.each(
                        ClusterAccess.partitionsOf(topic),
                        where -> Map.entry(where, RecordLoss.presentEnd(cluster, topic, where)))
                .forEach(end -> ends.put(end.getKey(), end.getValue()));
        return new TopicEmptying(topic, ends, RecordLoss.below(cluster, topic, ends));
    }

    private static void check(String name, Map<String, String> configs) {
        DeletionGuards.checkProtection(name, configs);
        if (TopicNames.isInternal(name)) {
            throw new RequestException(
                    ErrorCode.INTERNAL_TOPIC, "topic '" + name + "' is internal: clients cannot delete its records");
        }
        if (ScheduledRecords.targetOf(configs).isPresent()) {
            throw new RequestException(
                    ErrorCode.DELETION_DISABLED,
                    "topic '" + name
                            + "' is a schedule topic; cancel its pending records with 'gokafka schedules cancel " + name
                            + " --all'; nothing was changed");
        }
        if (!configs.getOrDefault("cleanup.policy", "delete").contains("delete")) {
            throw new RequestException(
                    ErrorCode.DELETION_DISABLED,
                    "the cleanup.policy of topic '" + name
                            + "' does not allow deleting records; add 'delete' to it with 'gokafka topics alter' and try again; nothing was changed");
        }
    }
}
