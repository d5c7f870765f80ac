package io.gokafka.api.request;

import java.util.List;

/**
 * Begins to turn copies into ordinary topics, or cancels that. The cluster completes a promotion by itself, whichever broker dies;
 * {@link DescribeLinks} shows how far it is. The topics of one request are promoted all or none, and are cancelled together.
 * Fails with {@code UNKNOWN_LINK}; or with {@code INVALID_REQUEST} when a pattern matches no topic, or a matching topic cannot catch up.
 *
 * @param topics patterns of the link's topics, in which {@code *} stands for any characters; at least one
 */
public record PromoteTopics(String link, List<String> topics, Mode mode) implements Request<PromoteTopics.Result> {
    public PromoteTopics {
        topics = List.copyOf(topics);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** What to do. */
    public enum Mode {
        /** Waits until the copy has all of the source's records, no transaction is open, and the groups' offsets are copied. */
        WHEN_CAUGHT_UP,
        /** Does not wait. Records that are not copied yet are lost, and open transactions are aborted. */
        FORCE,
        /** Ends a promotion that still waits. The topics stay copies. */
        CANCEL
    }

    /**
     * The change is stored.
     *
     * @param topics the matching topics, sorted; topics that were promoted before are included
     */
    public record Result(List<String> topics) implements Response {
        public Result {
            topics = List.copyOf(topics);
        }
    }
}
