package io.gokafka.api.request;

import java.util.List;

/**
 * Starts or cancels the promotion of mirror topics to ordinary topics. The cluster completes a promotion on its own even if a broker fails,
 * and {@link DescribeLinks} shows its progress. The topics of one request are promoted or canceled atomically. Fails with {@code
 * UNKNOWN_LINK}, or with {@code INVALID_REQUEST} if a pattern matches no topic or a matching topic cannot catch up.
 *
 * @param topics at least one pattern of the link's topics, in which {@code *} matches any characters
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
        /** Waits until the mirror has all of the source's records, no transaction is open, and the groups' offsets are copied. */
        WHEN_CAUGHT_UP,
        /** Promotes immediately. Records that have not been copied yet are lost, and open transactions are aborted. */
        FORCE,
        /** Cancels a pending promotion. The topics remain mirrors. */
        CANCEL
    }

    /**
     * The change has been committed.
     *
     * @param topics the matching topics, sorted; includes those that were already promoted
     */
    public record Result(List<String> topics) implements Response {
        public Result {
            topics = List.copyOf(topics);
        }
    }
}
