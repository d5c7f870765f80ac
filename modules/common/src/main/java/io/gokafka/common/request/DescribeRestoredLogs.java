package io.gokafka.common.request;

import io.gokafka.api.request.Destination;
import io.gokafka.api.request.InternalRequest;
import io.gokafka.api.request.InternalResponse;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Describes a restore's progress in the partitions that a broker leads. Inter-broker only.
 *
 * @param restore the restore's ID
 */
public record DescribeRestoredLogs(UUID restore) implements InternalRequest<DescribeRestoredLogs.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * One partition. For a topic that the restore replaces, {@code end} is the log's end, and {@code isWhole} means that no transaction is
     * open.
     *
     * @param topicId the topic's ID in this cluster
     * @param partition the partition's number
     * @param end the high watermark
     * @param isWhole whether all records are committed and all open transactions aborted
     * @param problem why the last attempt failed; empty if it did not
     * @param needsOperator whether the problem persists until an operator acts
     * @param abortedTransactions the number of transactions that were open at the time of the backup
     * @param gap the offsets that the leader skips as soon as the metadata has recorded them
     */
    public record Log(
            UUID topicId,
            int partition,
            long end,
            boolean isWhole,
            String problem,
            boolean needsOperator,
            int abortedTransactions,
            Optional<Gap> gap) {}

    /**
     * Offsets whose objects are missing or damaged.
     *
     * @param from the first offset
     * @param end the offset after the last one
     * @param openTransactions the number of transactions that are open before the gap
     */
    public record Gap(long from, long end, int openTransactions) {}

    /**
     * The partitions.
     *
     * @param logs in any order
     */
    public record Result(List<Log> logs) implements InternalResponse {
        public Result {
            logs = List.copyOf(logs);
        }
    }
}
