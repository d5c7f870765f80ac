package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.stability.Internal;
import java.util.List;

/**
 * Tells a share group's coordinator that partitions have unfinished records, and that no member fetches from them. The coordinator then assigns
 * the partitions to further members for a while. The report is not stored, and may be repeated. Only brokers may send it.
 *
 * @param group the share group; a group without members is ignored
 * @param partitions partitions that the sender leads
 */
@Internal
public record ReportStalledPartitions(String group, List<TopicPartition> partitions)
        implements Request<ReportStalledPartitions.Result> {
    public ReportStalledPartitions {
        partitions = List.copyOf(partitions);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /** The coordinator has the report. */
    public record Result() implements Response {}
}
