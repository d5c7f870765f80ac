package io.gokafka.api.request;

import java.util.List;
import java.util.UUID;

/**
 * Tells how far a restore is in the partitions that a broker leads. Only brokers may ask.
 *
 * @param restore the restore's id
 */
public record DescribeRestoredLogs(UUID restore) implements Request<DescribeRestoredLogs.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * One partition.
     *
     * @param topicId the topic's id in this cluster
     * @param partition the partition's number
     * @param end the high watermark
     * @param isWhole whether all records are committed, and the open transactions are aborted
     * @param problem why the last attempt has failed; empty for no failure
     * @param needsOperator whether the problem stays until an operator acts
     */
    public record Log(UUID topicId, int partition, long end, boolean isWhole, String problem, boolean needsOperator) {}

    /**
     * The partitions.
     *
     * @param logs in any order
     */
    public record Result(List<Log> logs) implements Response {
        public Result {
            logs = List.copyOf(logs);
        }
    }
}
