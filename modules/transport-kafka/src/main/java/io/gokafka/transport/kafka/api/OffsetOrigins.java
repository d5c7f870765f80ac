package io.gokafka.transport.kafka.api;

import io.gokafka.api.transport.TopicDirectory;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.UUID;

/**
 * Remembers, for one connection, which topic ID each name referred to when the client fetched or committed offsets. Most commits only name their
 * topic, so this is what shows that a position belongs to a topic that a restore has replaced. Only the latest 100 topics are kept.
 *
 * <p>Thread-safe.
 */
public final class OffsetOrigins {
    private static final int MAX_TOPICS = 100;

    /**
     * @param knewAnother whether the client may still hold positions in an earlier topic with this name
     * @param told the partitions whose offsets the client has received
     */
    private record Origin(UUID id, boolean knewAnother, BitSet told) {}

    private final SequencedMap<String, Origin> origins = new LinkedHashMap<>();

    /** Records that the client is using this topic's offsets. Returns whether it last used those of another topic with the same name. */
    public synchronized boolean note(TopicDirectory.Topic topic) {
        Origin before = origins.get(topic.name());
        boolean isOther = before != null && !before.id().equals(topic.id());
        put(topic, before == null || isOther ? new Origin(topic.id(), isOther, new BitSet()) : before);
        return isOther;
    }

    /** Records that the client has received the offset of a partition that it named. */
    public synchronized void told(TopicDirectory.Topic topic, int partition) {
        Origin origin = origins.get(topic.name());
        if (origin != null && origin.id().equals(topic.id()) && partition >= 0 && partition < topic.partitions()) {
            origin.told().set(partition);
        }
    }

    /** Records that the client has listed all of a group's offsets, including this topic's. Only tools do that, and they hold no positions. */
    public synchronized void listed(TopicDirectory.Topic topic) {
        BitSet all = new BitSet();
        all.set(0, topic.partitions());
        put(topic, new Origin(topic.id(), false, all));
    }

    /** Whether the client has seen this partition's offset, and has no position in a replaced topic as far as this connection shows. */
    public synchronized boolean knowsOffset(TopicDirectory.Topic topic, int partition) {
        Origin origin = origins.get(topic.name());
        return origin != null
                && origin.id().equals(topic.id())
                && !origin.knewAnother()
                && origin.told().get(partition);
    }

    /**
     * Whether a commit without a member epoch might carry a position from a replaced topic.
     *
     * @param hasLeftGroup whether the commit has a member ID. Such a consumer keeps its old position even if it fetches the offsets again
     */
    public synchronized boolean mayBeStale(TopicDirectory.Topic topic, boolean hasLeftGroup) {
        Origin origin = origins.get(topic.name());
        return origin == null
                ? hasLeftGroup
                : !origin.id().equals(topic.id()) || (hasLeftGroup && origin.knewAnother());
    }

    private void put(TopicDirectory.Topic topic, Origin origin) {
        origins.putLast(topic.name(), origin);
        if (origins.size() > MAX_TOPICS) {
            origins.pollFirstEntry();
        }
    }
}
