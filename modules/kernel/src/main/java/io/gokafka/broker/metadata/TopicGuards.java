package io.gokafka.broker.metadata;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.util.Map;
import java.util.UUID;

/** Asks each {@link MetadataPart} what may be done with a topic, and guards the copies of a feature that this broker lacks. Pure. */
public final class TopicGuards {
    private TopicGuards() {}

    public static void checkServe(ClusterImage image, ClusterImage.Topic topic) {
        refuseUnknownOwner(image, topic);
        for (MetadataPart part : MetadataParts.INSTALLED) {
            part.checkServe(image, topic);
        }
    }

    public static void checkCreate(ClusterImage image, String topic) {
        MetadataParts.INSTALLED.forEach(part -> part.checkCreate(image, topic));
    }

    public static void checkSettings(ClusterImage image, String topic, Map<String, String> configs) {
        MetadataParts.INSTALLED.forEach(part -> part.checkSettings(image, topic, configs));
    }

    public static void checkAddPartitions(ClusterImage image, ClusterImage.Topic topic) {
        checkChange(image, topic, "its partitions");
        MetadataParts.INSTALLED.forEach(part -> part.checkAddPartitions(image, topic));
    }

    /** Rejects a client's change of something that a copy takes from its source. */
    public static void checkChange(ClusterImage image, ClusterImage.Topic topic, String what) {
        MetadataParts.INSTALLED.forEach(part -> part.checkChange(image, topic, what));
        if (image.copies().isReadOnly(topic.id())) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "topic '" + topic.name() + "' is a read-only mirror and inherits " + what
                            + " from its source: make the change at the source, or promote the topic first");
        }
    }

    public static void checkDelete(ClusterImage image, ClusterImage.Topic topic) {
        refuseUnknownOwner(image, topic);
        if (image.copies().isReadOnly(topic.id())) {
            MetadataParts.INSTALLED.forEach(part -> part.checkDeleteCopy(image, topic));
        }
    }

    static long maxRetentionMillis(ClusterImage image, String topic) {
        return MetadataParts.INSTALLED.stream()
                .mapToLong(part -> part.maxRetentionMillis(image, topic))
                .reduce(Long.MAX_VALUE, Math::min);
    }

    public static boolean keepsRecords(ClusterImage image, UUID topic) {
        return image.pausedRetention().contains(topic)
                || hasUnknownOwner(image, topic)
                || (image.copies().isReadOnly(topic)
                        && MetadataParts.INSTALLED.stream()
                                .anyMatch(part -> part.keepsCopiesOf(image, ownerOf(image, topic))));
    }

    /**
     * Whether the topic is a read-only copy whose owning feature is missing on this broker. Only that feature knows if the copy is
     * complete.
     */
    private static boolean hasUnknownOwner(ClusterImage image, UUID topic) {
        return image.hasUnreadRecords() && image.copies().isReadOnly(topic) && !image.hasOwner(ownerOf(image, topic));
    }

    private static void refuseUnknownOwner(ClusterImage image, ClusterImage.Topic topic) {
        if (hasUnknownOwner(image, topic.id())) {
            throw new RequestException(
                    ErrorCode.UNSUPPORTED,
                    "this broker is missing the feature that writes to topic '" + topic.name()
                            + "': start the broker with all features");
        }
    }

    private static UUID ownerOf(ClusterImage image, UUID copy) {
        return image.copies().find(copy).orElseThrow().owner();
    }
}
