package io.gokafka.broker.coordinator;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.TransactionMarker;
import java.util.concurrent.CompletableFuture;

/**
 * Answers the requests about the keys of one partition of an internal topic.
 *
 * <p>Lifecycle: every replica of the partition has a coordinator, from the opening of the replica to its closing. Only the coordinator on the leader
 * gets requests and ticks. Leadership may be lost at any moment, and a coordinator learns of the loss late. So a coordinator answers only through
 * {@link CoordinatorContext#operations}, which confirms leadership.
 *
 * <p>Threading: all methods are called by several threads, and must not block.
 */
public interface Coordinator {
    /**
     * Does the work that no request asks for, such as timeouts and expiration. Called every {@link CoordinatorRuntime#TICK_INTERVAL}, even while an
     * earlier tick is still at work.
     *
     * @return completes when the work is done, never with a failure
     */
    CompletableFuture<Void> tick();

    /**
     * The role of the replica has changed, or the replica has failed or is closed. Whatever the coordinator knows beside the replicated state is out of
     * date now. The call may repeat the last value.
     *
     * @param leading whether the replica leads; a new leader may still be replaying its log
     */
    default void onLeadership(boolean leading) {}

    /** A committed batch of the partition as consumers get it, with the same offsets. For any thread. */
    default RecordBatch forConsumers(RecordBatch stored) {
        return stored;
    }

    /** A coordinator whose partition can be added to a producer's transaction. The partitions of other coordinators refuse transaction markers. */
    interface Transactional extends Coordinator {
        /**
         * Commits or aborts what the transaction has written here. A repeated marker changes nothing.
         *
         * @return completes when readers see the outcome. Fails with {@code NOT_LEADER} or {@code INDETERMINATE}; the sender then tries again
         */
        CompletableFuture<Void> endTransaction(TransactionMarker marker);
    }
}
