package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The consumed records that a transaction processes. Either their offsets are committed with the transaction, or the consumer rewinds and
 * receives them again.
 *
 * <p>Confined to the consumer's thread.
 */
final class TransactionInput {
    private final ConsumerReader reader;
    private final CommitPolicy commits;
    private final SingleThreadGuard thread;
    private Map<TopicPartition, Long> offsets = Map.of();

    TransactionInput(ConsumerReader reader, CommitPolicy commits, SingleThreadGuard thread) {
        this.reader = reader;
        this.commits = commits;
        this.thread = thread;
    }

    /** Whether something was read since the last transaction. */
    boolean hasRecords() {
        return reader.hasLost() || reader.states().stream().anyMatch(PartitionState::isUnsettled);
    }

    /**
     * Commits the polled offsets within the transaction. Throws like {@link Consumer#commit()}, and also if partitions
     * were revoked in the meantime, since other members will get their records again.
     */
    void commitWithin(CommitOffsets.InTransaction transaction) {
        guarded(() -> {
            if (reader.hasLost()) {
                throw new RequestException(
                        ErrorCode.FENCED_MEMBER_EPOCH,
                        "partitions with records in this transaction were reassigned to another group member; end the transaction before the next poll");
            }
            offsets = reader.states().stream()
                    .filter(PartitionState::isUnsettled)
                    .collect(Collectors.toMap(
                            PartitionState::partition, state -> state.position().orElseThrow()));
            commits.commitWithin(transaction, offsets);
        });
    }

    /** The transaction was committed. */
    void committed() {
        guarded(() -> reader.settle(offsets));
    }

    /** The transaction was aborted, so the records are delivered again. */
    void aborted() {
        guarded(reader::rewind);
    }

    /** The outcome is unknown, so the consumer resumes from the group's committed offsets. */
    void undecided() {
        guarded(reader::resume);
    }

    private void guarded(Runnable action) {
        thread.enter();
        try {
            action.run();
        } finally {
            thread.leave();
        }
    }
}
