package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.stability.Internal;
import java.util.List;
import java.util.UUID;

/**
 * Tells the metadata leader which partitions the sender leads, so that all brokers learn of it. Inter-broker only.
 *
 * @param broker the sender
 * @param leads the partitions of which it has become the leader
 */
@Internal
public record ReportLeaders(BrokerId broker, List<Led> leads) implements Request<ReportLeaders.Result> {
    public ReportLeaders {
        leads = List.copyOf(leads);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * A partition that the sender leads.
     *
     * @param topicId the topic
     * @param partition the partition
     * @param term the sender's term as leader; a stale one is ignored
     */
    public record Led(UUID topicId, int partition, long term) {}

    /** The report was received. */
    public record Result() implements Response {}
}
