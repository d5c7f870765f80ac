package io.gokafka.transport.kafka.api;

import io.gokafka.api.transport.TopicDirectory;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.UUID;

/**
 * Remembers, for one connection, which topic ID each name referred to when the client fetched or committed offsets. Most
 * commits only name their topic, so this is what shows that a position belongs to a topic that a restore has replaced. Only the latest 100 topics are kept.
 *
 * <p>Thread-safe.
 */
public final class OffsetOrigins {
    private static final int MAX_TOPICS = 100;
    private static final UUID UNKNOWN_TOPIC = new UUID(0, 0);

    private record Origin(UUID id, boolean hasChanged) {}

    private final SequencedMap<String, Origin> origins = new LinkedHashMap<>();

    /** Records that the client's positions now belong to this topic. Returns whether they belonged to another topic with the same name. */
    public synchronized boolean note(TopicDirectory.Topic topic) {
        Origin before = origins.get(topic.name());
        boolean isOther = before != null && !before.id().equals(topic.id());
        put(topic.name(), new Origin(topic.id(), isOther || (before != null && before.hasChanged())));
        return isOther;
    }

    private void put(String name, Origin origin) {
        origins.putLast(name, origin);
        if (origins.size() > MAX_TOPICS) {
            origins.pollFirstEntry();
        }
    }

    /** Records an accepted commit, also from a client that never fetches its offsets because it seeks on its own. */
    public synchronized void committed(TopicDirectory.Topic topic) {
        put(topic.name(), new Origin(topic.id(), false));
    }

    /** Records a rejected commit. The position stays suspect until this connection fetches offsets, whatever other clients do meanwhile. */
    public synchronized void rejected(TopicDirectory.Topic topic) {
        put(topic.name(), new Origin(UNKNOWN_TOPIC, false));
    }

    /**
     * Whether a commit without a member epoch might carry a position from a replaced topic.
     *
     * @param hasLeftGroup whether the commit has a member ID. Such a consumer keeps its old position even if it fetches the offsets again
     */
    public synchronized boolean mayBeStale(TopicDirectory.Topic topic, boolean hasLeftGroup) {
        Origin origin = origins.get(topic.name());
        return origin == null ? hasLeftGroup : !origin.id().equals(topic.id()) || (hasLeftGroup && origin.hasChanged());
    }
}
