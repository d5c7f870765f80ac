package io.gokafka.broker.feature.links.control;

import io.gokafka.broker.transfer.Finding;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * What the metadata leader has learned about a link. Immutable.
 *
 * @param source why the source's topics cannot be read, or empty
 * @param offsetsAgeSeconds the time since all group offsets were last copied
 * @param topics the result of following the source's topics
 * @param findings from the last copy of groups, queues, schemas, ACLs and quotas
 * @param waits what each promotion is waiting for, by topic ID
 * @param lacks what each promoted topic is missing from the source, by topic ID
 */
record LinkNotes(
        String source,
        OptionalLong offsetsAgeSeconds,
        TopicFollower.Followed topics,
        List<Finding> findings,
        Map<UUID, PromotionRules.Wait> waits,
        Map<UUID, PromotionRules.MissingRecords> lacks) {
    static final LinkNotes NONE =
            new LinkNotes("", OptionalLong.empty(), TopicFollower.Followed.NOTHING, List.of(), Map.of(), Map.of());
}
