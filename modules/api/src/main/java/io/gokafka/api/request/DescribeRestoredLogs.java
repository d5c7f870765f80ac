package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Tells how far a restore is in the partitions that a broker leads. Only brokers may ask.
 *
 * @param restore the restore's id
 */
@Internal
public record DescribeRestoredLogs(UUID restore) implements Request<DescribeRestoredLogs.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * One partition. For a topic that the restore replaces, {@code end} is the log's end, and {@code isWhole} says that no transaction is open.
     *
     * @param topicId the topic's id in this cluster
     * @param partition the partition's number
     * @param end the high watermark
     * @param isWhole whether all records are committed, and the open transactions are aborted
     * @param problem why the last attempt has failed; empty for no failure
     * @param needsOperator whether the problem stays until an operator acts
     * @param abortedTransactions how many transactions were open at the backup's moment
     * @param gap the offsets that the leader skips as soon as the metadata has noted them
     */
    public record Log(
            UUID topicId,
            int partition,
            long end,
            boolean isWhole,
            String problem,
            boolean needsOperator,
            int abortedTransactions,
            Optional<Gap> gap) {
        /** A partition without aborted transactions and without a gap. */
        public Log(UUID topicId, int partition, long end, boolean isWhole, String problem, boolean needsOperator) {
            this(topicId, partition, end, isWhole, problem, needsOperator, 0, Optional.empty());
        }
    }

    /**
     * Offsets whose objects are missing or damaged.
     *
     * @param from the first offset
     * @param end the offset after the last one
     * @param openTransactions how many transactions are open before the gap
     */
    public record Gap(long from, long end, int openTransactions) {}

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
