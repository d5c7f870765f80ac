package io.gokafka.api.request;

import java.util.List;

/**
 * What a link copies. In a pattern, {@code *} stands for any characters. The source's internal topics are never copied.
 *
 * @param topics patterns of the topics; 1 to 1,000
 * @param excludedTopics patterns of the topics that are left out
 * @param groups patterns of the consumer groups and share groups whose offsets and settings are copied; empty for no group
 * @param replicationFactor of new copies; 0 for the brokers' default
 * @param skipsSchemas whether the source's schemas are left out. Needs feature level 13
 * @param overwrites whether the ACLs, quotas and settings that were made here follow the source too. Needs feature level 13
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

    /** With the source's schemas, and without overwriting. */
    public LinkScope(
            List<String> topics,
            List<String> excludedTopics,
            List<String> groups,
            boolean copiesAcls,
            boolean copiesQuotas,
            int replicationFactor) {
        this(topics, excludedTopics, groups, copiesAcls, copiesQuotas, replicationFactor, false, false);
    }

    /** These topics with all groups and schemas, and without ACLs and quotas. */
    public static LinkScope ofTopics(String... patterns) {
        return new LinkScope(List.of(patterns), List.of(), List.of("*"), false, false, 0);
    }
}
