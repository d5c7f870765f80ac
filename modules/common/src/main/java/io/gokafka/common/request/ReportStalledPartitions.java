package io.gokafka.common.request;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.List;

/**
 * Tells a share group's coordinator that partitions have unfinished records but no member is fetching from them. The coordinator then
 * assigns them to additional members for a while. The report is not stored, and may be repeated. Inter-broker only.
 *
 * @param group the share group; a group without members is ignored
 * @param partitions partitions that the sender leads
 */
public record ReportStalledPartitions(String group, List<TopicPartition> partitions)
        implements InternalRequest<ReportStalledPartitions.Result> {
    public ReportStalledPartitions {
        partitions = List.copyOf(partitions);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /** The report was received. */
    public record Result() implements InternalResponse {}
}
