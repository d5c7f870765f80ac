package io.gokafka.broker.transfer;

import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.stream.Stream;

/**
 * A difference between this cluster and the one whose state is being imported. Findings with the same text are shown together.
 *
 * @param topic the topic concerned, or empty
 * @param text a sentence without its final period, which the items follow
 * @param item a name or reason, which may be empty and may come from the other cluster
 */
public record Finding(Kind kind, String topic, String text, String item) {
    /** What a finding means for the user. */
    public enum Kind {
        /** Omitted by design, or this cluster keeps its own value. */
        NOTE,
        /** A group keeps the position it has on this cluster. The importer decides whether it has skipped records. */
        OWN_POSITION,
        /** An import would change this. */
        DIFFERS,
        /** The import failed, but a later one may succeed. */
        FAILED,
        /** Not imported until an operator acts. */
        MISSING,
        /** Like {@link #MISSING}, but so harmful that no import should start. */
        OBSTACLE
    }

    /** A finding that concerns no particular topic. */
    public static Finding of(Kind kind, String text, String item) {
        return new Finding(kind, "", text, item);
    }

    /** One finding for each topic among the partitions. */
    public static List<Finding> aboutTopics(Kind kind, String text, String item, Stream<TopicPartition> partitions) {
        return partitions
                .map(TopicPartition::topic)
                .distinct()
                .map(topic -> new Finding(kind, topic, text, item))
                .toList();
    }
}
