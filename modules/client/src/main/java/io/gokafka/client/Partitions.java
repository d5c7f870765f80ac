package io.gokafka.client;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterReplicationFactor;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DescribeProducers;
import io.gokafka.api.request.ElectLeader;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListReassignments;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.api.request.PlannedMove;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.RecoverPartition;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Caller;
import java.util.List;
import java.util.Optional;

/**
 * Manages partitions' placement, leadership and records. Every method blocks for at most the operation timeout, and fails with {@link
 * io.gokafka.api.request.RequestException} or {@link OperationTimeoutException}.
 *
 * <p><b>Threading.</b> Thread-safe.
 *
 * {@snippet :
 * void toOtherBrokers(GokafkaClient client) {
 *     TopicPartition partition = new TopicPartition("orders", 0);
 *     client.partitions().move(partition, List.of(new BrokerId("node2"), new BrokerId("node3")));
 *     System.out.println(client.partitions().moving());
 * }
 * }
 */
public final class Partitions {
    private final Caller caller;

    Partitions(Caller caller) {
        this.caller = caller;
    }

    /**
     * Permanently deletes the records below an offset.
     *
     * @param offset the first offset to keep, or {@link DeleteRecords#HIGH_WATERMARK} to delete all committed records
     * @return the partition's new log start offset
     * @throws io.gokafka.api.request.RequestException with code {@code OFFSET_OUT_OF_RANGE} if the offset is beyond the high watermark
     */
    public long deleteRecords(TopicPartition partition, long offset) {
        DeleteRecords request =
                new DeleteRecords(partition.topic(), partition.partition(), offset, caller.requestTimeout());
        return caller.ask(request).logStartOffset();
    }

    /** The idempotent producers that a partition remembers. */
    public List<DescribeProducers.Producer> producers(TopicPartition partition) {
        return caller.ask(new DescribeProducers(partition.topic(), partition.partition()))
                .producers();
    }

    /**
     * Starts moving a partition to other brokers. {@link #moving} lists it until the move is complete.
     *
     * @param replicas the target replicas, preferred leader first
     * @throws io.gokafka.api.request.RequestException with code {@code INVALID_REPLICA_ASSIGNMENT} if the assignment is not possible
     */
    public void move(TopicPartition partition, List<BrokerId> replicas) {
        caller.ask(new ReassignPartition(partition.topic(), partition.partition(), Optional.of(replicas)));
    }

    /**
     * Starts moving a whole topic, or all of a broker's replicas. {@link #moving} lists the partitions until their moves are complete.
     *
     * @return the moves that were started, or would be
     * @throws io.gokafka.api.request.RequestException with code {@code INVALID_REPLICA_ASSIGNMENT} if the move is not possible
     */
    public List<PlannedMove> move(MoveReplicas request) {
        return caller.ask(request).moves();
    }

    /**
     * Sets the replication factor of every partition of a topic, letting the cluster choose the brokers. Does not wait for the moves to
     * finish.
     *
     * @return the moves that were started
     * @throws io.gokafka.api.request.RequestException with code {@code INVALID_REPLICATION_FACTOR} if too few brokers are up
     */
    public List<PlannedMove> setReplicationFactor(String topic, int factor) {
        return caller.ask(new AlterReplicationFactor(topic, factor, false)).moves();
    }

    /**
     * Cancels a move, which returns the partition to its original replicas.
     *
     * @throws io.gokafka.api.request.RequestException with code {@code NO_REASSIGNMENT} if it is not being moved
     */
    public void stopMoving(TopicPartition partition) {
        caller.ask(
                new ReassignPartition(partition.topic(), partition.partition(), Optional.empty()),
                failure -> failure.code() == ErrorCode.NO_REASSIGNMENT
                        ? Optional.of(new ReassignPartition.Result())
                        : Optional.empty());
    }

    /** All partitions that are being moved. */
    public List<ListReassignments.Reassignment> moving() {
        return caller.ask(new ListReassignments(Optional.empty())).reassignments();
    }

    /**
     * Makes a partition's preferred (first) replica its leader.
     *
     * @return true if it became the leader, or false if it already was
     */
    public boolean electLeader(TopicPartition partition) {
        return elect(new ElectLeader(partition.topic(), partition.partition()));
    }

    /**
     * Recovers a partition that has no leader and cannot elect one, because a majority of its replicas is permanently lost. The best
     * remaining replica becomes the leader, and acknowledged records that only the lost replicas had are lost. Never use this for replicas
     * that are merely unreachable, since they would carry on independently.
     *
     * @return true if a leader was elected, or false if the partition already had one
     */
    public boolean electUncleanLeader(TopicPartition partition) {
        return elect(new ElectLeader(partition.topic(), partition.partition(), true));
    }

    /**
     * Like {@link #electUncleanLeader}, but fails unless a remaining replica provably has every acknowledged record, such as either of two
     * replicas.
     */
    public boolean electLeaderWithoutLoss(TopicPartition partition) {
        return elect(new RecoverPartition(partition.topic(), partition.partition(), Optional.empty()));
    }

    private boolean elect(Request<ElectLeader.Result> request) {
        try {
            // After a lost response, "already the leader" may mean that the first attempt elected it.
            caller.ask(
                    request,
                    failure -> failure.code() == ErrorCode.ELECTION_NOT_NEEDED
                            ? Optional.of(new ElectLeader.Result())
                            : Optional.empty());
            return true;
        } catch (RequestException e) {
            if (e.code() == ErrorCode.ELECTION_NOT_NEEDED) {
                return false;
            }
            throw e;
        }
    }
}
