package io.gokafka.broker.feature.links.control;

import io.gokafka.broker.transfer.Finding;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * What the metadata's leader has found out about a link. Immutable.
 *
 * @param source why the source's topics cannot be read; empty when they can
 * @param offsetsAgeSeconds since the offsets of all groups were last copied
 * @param topics what following the source's topics has come to
 * @param findings of the last copy of groups, queues, schemas, ACLs and quotas
 * @param waits by the topic's id, what a promotion waits for
 * @param lacks by the topic's id, what a promoted topic lacks of the source
 */
record LinkNotes(
        String source,
        OptionalLong offsetsAgeSeconds,
        TopicFollower.Followed topics,
        List<Finding> findings,
        Map<UUID, PromotionRules.Wait> waits,
        Map<UUID, PromotionRules.Lack> lacks) {
    static final LinkNotes NONE =
            new LinkNotes("", OptionalLong.empty(), TopicFollower.Followed.NOTHING, List.of(), Map.of(), Map.of());
}
