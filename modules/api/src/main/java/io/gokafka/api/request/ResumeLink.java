package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.List;

/**
 * Resumes a paused link, and retries its stopped partitions. Fails with {@code UNKNOWN_LINK}.
 *
 * @param topics patterns of the topics whose partitions to retry; empty for all
 * @param acceptGaps whether to resume partitions that stopped because the source deleted records before they were copied. Those records
 *     will be permanently missing from the mirror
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
     * The change has been committed.
     *
     * @param acceptedGaps the partitions whose gaps were accepted
     */
    public record Result(List<TopicPartition> acceptedGaps) implements Response {
        public Result {
            acceptedGaps = List.copyOf(acceptedGaps);
        }
    }
}
