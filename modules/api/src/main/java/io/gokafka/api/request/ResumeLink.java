package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.List;

/**
 * Ends the pause of a link, and lets its stopped partitions try again. Fails with {@code UNKNOWN_LINK}.
 *
 * @param topics patterns of the topics whose partitions try again; empty for all
 * @param acceptGaps whether partitions go on that have stopped because the source has deleted records before they were copied. The copies
 *     lack those records for good
 */
public record ResumeLink(String name, List<String> topics, boolean acceptGaps) implements Request<ResumeLink.Result> {
    public ResumeLink {
        topics = List.copyOf(topics);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The change is stored.
     *
     * @param acceptedGaps the partitions whose gaps are accepted
     */
    public record Result(List<TopicPartition> acceptedGaps) implements Response {
        public Result {
            acceptedGaps = List.copyOf(acceptedGaps);
        }
    }
}
