package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Caller;
import io.gokafka.common.time.Deadline;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Commits a group's offsets, one commit at a time.
 *
 * <p>Confined to the consumer's thread, although background commits run on their own threads.
 */
final class OffsetCommitter {
    private static final System.Logger LOG = System.getLogger(OffsetCommitter.class.getName());

    private final String group;
    private final Caller caller;
    private final MemberIdentity identity;
    private final ReentrantLock order = new ReentrantLock();
    private final AtomicBoolean inBackground = new AtomicBoolean();
    private long asked;
    private long done;
    private volatile Map<TopicPartition, Long> last = Map.of();

    /** The identity with which to commit. */
    interface MemberIdentity {
        /** The current member; empty if the consumer is not a member. */
        Optional<CommitOffsets.Member> current();

        /** Waits for any heartbeat in progress, and returns the member if its epoch has changed. */
        Optional<CommitOffsets.Member> next(CommitOffsets.Member refused);
    }

    OffsetCommitter(String group, Caller caller, MemberIdentity identity) {
        this.group = group;
        this.caller = caller;
        this.identity = identity;
    }

    /** The last offsets that were committed. */
    Map<TopicPartition, Long> last() {
        return last;
    }

    /** Commits, and throws like {@link Caller}. Offsets of existing topics are stored even if other topics were deleted. */
    void commit(Map<TopicPartition, Long> offsets, Deadline deadline) {
        commit(++asked, Map.copyOf(offsets), deadline);
    }

    /** Commits in the background unless a commit is already running. A failure is left for the next commit to make up. */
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
                boolean isPermanent = e instanceof RequestException rejected
                        && rejected.code() == ErrorCode.UNKNOWN_MEMBER
                        && identity.current().isEmpty();
                LOG.log(
                        isPermanent ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
                        "Offset commit failed for group {0}: {1}",
                        group,
                        e.getMessage());
            } finally {
                inBackground.set(false);
            }
        });
    }

    /** Commits offsets that take effect with a transaction. */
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
                return; // a later commit has overtaken this one, which would undo it
            }
            done = number; // even if it fails, since some offsets may have been stored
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
            // The coordinator may have bumped the epoch in a heartbeat response that has not arrived yet.
            boolean isStaleEpoch =
                    e.code() == ErrorCode.STALE_MEMBER_EPOCH || e.code() == ErrorCode.FENCED_MEMBER_EPOCH;
            Optional<CommitOffsets.Member> next = isStaleEpoch ? member.flatMap(identity::next) : Optional.empty();
            if (next.isEmpty()) {
                throw e;
            }
            store(new CommitOffsets(group, next, offsets, transaction), deadline);
        }
    }

    /**
     * Offsets that the coordinator rejects are resent on their own, because it may not have learned of a new topic yet. They are retried
     * until it is certain.
     */
    private void store(CommitOffsets commit, Deadline deadline) {
        CommitOffsets.Result stored = caller.ask(commit, deadline);
        if (!stored.failures().isEmpty()) {
            Map<TopicPartition, CommittedOffset> rest = new HashMap<>(commit.offsets());
            rest.keySet().retainAll(stored.failures().keySet());
            store(commit.withOffsets(rest), deadline);
        }
    }
}
