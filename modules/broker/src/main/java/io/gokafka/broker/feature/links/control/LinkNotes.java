package io.gokafka.broker.feature.links.control;

import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * What the metadata's leader has found out about a link, in words. Immutable. An empty text says that nothing is wrong.
 *
 * @param source why the source's topics cannot be read
 * @param offsets why the offsets of some groups are not copied
 * @param offsetsAgeSeconds since the offsets of all groups were last copied
 * @param access why ACLs or quotas are not copied
 * @param topics by name, why a topic is not copied or not followed
 * @param waits by the topic's id, what a promotion waits for
 */
record LinkNotes(
        String source,
        String offsets,
        OptionalLong offsetsAgeSeconds,
        String access,
        Map<String, String> topics,
        Map<UUID, String> waits) {
    static final LinkNotes NONE = new LinkNotes("", "", OptionalLong.empty(), "", Map.of(), Map.of());
}
