package io.gokafka.api.request;

import java.util.List;

/**
 * What a link mirrors. In a pattern, {@code *} matches any characters. The source's internal topics are never mirrored.
 *
 * @param topics 1 to 1,000 topic patterns
 * @param excludedTopics patterns of topics to exclude
 * @param groups patterns of the consumer groups and share groups whose offsets and settings are copied; empty for none
 * @param replicationFactor the replication factor of new mirror topics; 0 for the brokers' default
 * @param skipsSchemas whether to leave out the source's schemas
 * @param overwrites whether the source also overwrites ACLs, quotas and settings that were set locally
 */
public record LinkScope(
        List<String> topics,
        List<String> excludedTopics,
        List<String> groups,
        boolean copiesAcls,
        boolean copiesQuotas,
        int replicationFactor,
        boolean skipsSchemas,
        boolean overwrites) {
    public LinkScope {
        topics = List.copyOf(topics);
        excludedTopics = List.copyOf(excludedTopics);
        groups = List.copyOf(groups);
    }

    /** A scope with these topics and all groups and schemas, but no ACLs or quotas. */
    public static LinkScope ofTopics(String... patterns) {
        return new LinkScope(List.of(patterns), List.of(), List.of("*"), false, false, 0, false, false);
    }
}
