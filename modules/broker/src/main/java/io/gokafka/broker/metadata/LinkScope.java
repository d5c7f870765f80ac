package io.gokafka.broker.metadata;

import java.util.List;

/**
 * What a link copies. In a pattern, {@code *} stands for any characters.
 *
 * @param topics patterns of the topics
 * @param excludedTopics patterns of the topics that are left out
 * @param groups patterns of the consumer groups whose offsets are copied; empty for no group
 * @param replicationFactor of new copies; 0 for the brokers' default
 */
public record LinkScope(
        List<String> topics,
        List<String> excludedTopics,
        List<String> groups,
        boolean copiesAcls,
        boolean copiesQuotas,
        int replicationFactor) {
    public LinkScope {
        topics = List.copyOf(topics);
        excludedTopics = List.copyOf(excludedTopics);
        groups = List.copyOf(groups);
    }
}
