package io.gokafka.client.consumer;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.OperationTimeoutException;
import io.gokafka.client.cluster.Caller;
import io.gokafka.client.cluster.Deadline;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Commits offsets of a group, one commit after the other.
 *
 * <p>For the consumer's thread; commits in the background run on threads of their own.
 */
final class Committer {
    private static final System.Logger LOG = System.getLogger(Committer.class.getName());

    private final String group;
    private final Caller caller;
    private final MemberIdentity identity;
    private final ReentrantLock order = new ReentrantLock();
    private final AtomicBoolean inBackground = new AtomicBoolean();
    private long asked;
    private long done;
    private volatile Map<TopicPartition, Long> last = Map.of();

    /** As whom to commit. */
    interface MemberIdentity {
        /** The member of now; empty when the consumer is not a member. */
        Optional<CommitOffsets.Member> current();

        /** The member after a heartbeat in progress has ended, if there is another epoch by then. */
        Optional<CommitOffsets.Member> next(CommitOffsets.Member refused);
    }

    Committer(String group, Caller caller, MemberIdentity identity) {
        this.group = group;
        this.caller = caller;
        this.identity = identity;
    }

    /** The last offsets that were committed. */
    Map<TopicPartition, Long> last() {
        return last;
    }

    /** Commits; throws as {@link Caller} does. What is of topics that exist is stored, though others were deleted. */
    void commit(Map<TopicPartition, Long> offsets, Deadline deadline) {
        commit(++asked, Map.copyOf(offsets), deadline);
    }

    /** Commits in the background unless that is going on; a failure is left to the next time. */
    void commitInBackground(Map<TopicPartition, Long> offsets, Deadline deadline) {
        if (offsets.isEmpty() || !inBackground.compareAndSet(false, true)) {
            return;
        }
        long number = ++asked;
        Thread.startVirtualThread(() -> {
            try {
                commit(number, offsets, deadline);
            } catch (RequestException | OperationTimeoutException e) {
                // A member rejoins by itself, but a rejected consumer with its own assignment needs an operator.
                boolean isLasting = e instanceof RequestException rejected
                        && rejected.code() == ErrorCode.UNKNOWN_MEMBER
                        && identity.current().isEmpty();
                LOG.log(
                        isLasting ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
                        "Offset commit failed for group {0}: {1}",
                        group,
                        e.getMessage());
            } finally {
                inBackground.set(false);
            }
        });
    }

    /** Commits within a transaction: the offsets take effect with it. */
    void commitWithin(CommitOffsets.InTransaction transaction, Map<TopicPartition, Long> offsets, Deadline deadline) {
        send(Optional.of(transaction), asCommitted(offsets), deadline);
    }

    private static Map<TopicPartition, CommittedOffset> asCommitted(Map<TopicPartition, Long> offsets) {
        Map<TopicPartition, CommittedOffset> committed = new HashMap<>();
        offsets.forEach((partition, offset) -> committed.put(partition, CommittedOffset.of(offset)));
        return committed;
    }

    private void commit(long number, Map<TopicPartition, Long> offsets, Deadline deadline) {
        order.lock();
        try {
            if (offsets.isEmpty() || number < done) {
                return; // a later one has overtaken it: going back would undo that
            }
            done = number; // also when it fails: a part may be stored
            send(Optional.empty(), asCommitted(offsets), deadline);
            last = offsets;
        } finally {
            order.unlock();
        }
    }

    private void send(
            Optional<CommitOffsets.InTransaction> transaction,
            Map<TopicPartition, CommittedOffset> offsets,
            Deadline deadline) {
        Optional<CommitOffsets.Member> member = identity.current();
        try {
            store(new CommitOffsets(group, member, offsets, transaction), deadline);
        } catch (RequestException e) {
            // The epoch may have moved on between the coordinator's answer to a heartbeat and our hearing of it.
            boolean late = e.code() == ErrorCode.STALE_MEMBER_EPOCH || e.code() == ErrorCode.FENCED_MEMBER_EPOCH;
            Optional<CommitOffsets.Member> next = late ? member.flatMap(identity::next) : Optional.empty();
            if (next.isEmpty()) {
                throw e;
            }
            store(new CommitOffsets(group, next, offsets, transaction), deadline);
        }
    }

    /** What the coordinator leaves out is sent once more by itself: it may have yet to hear of a new topic, and is asked until it is sure. */
    private void store(CommitOffsets commit, Deadline deadline) {
        CommitOffsets.Result stored = caller.ask(commit, deadline);
        if (!stored.failures().isEmpty()) {
            Map<TopicPartition, CommittedOffset> rest = new HashMap<>(commit.offsets());
            rest.keySet().retainAll(stored.failures().keySet());
            store(commit.withOffsets(rest), deadline);
        }
    }
}
