package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Caller;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides what to commit and when: on request, periodically, and before partitions are revoked.
 *
 * <p>Confined to the consumer's thread.
 */
final class CommitPolicy {
    /** The longest wait for a final commit, before partitions are revoked or the consumer closes. */
    private static final Duration FINAL_COMMIT_TIMEOUT = Duration.ofSeconds(5);

    private final ConsumerConfig config;
    private final Duration operationTimeout;
    private final Caller caller;
    private final ConsumerReader reader;
    private final @Nullable OffsetCommitter committer;
    private OffsetCommitter.@Nullable MemberIdentity member;
    private Deadline next;

    CommitPolicy(ConsumerConfig config, ClientConfig client, Caller caller, ConsumerReader reader) {
        this.config = config;
        this.operationTimeout = client.operationTimeout();
        this.caller = caller;
        this.reader = reader;
        this.committer = config.group()
                .map(group -> new OffsetCommitter(group, caller, new CurrentMember()))
                .orElse(null);
        this.next = Deadline.in(config.autoCommitInterval());
    }

    private final class CurrentMember implements OffsetCommitter.MemberIdentity {
        @Override
        public Optional<CommitOffsets.Member> current() {
            return member == null ? Optional.empty() : member.current();
        }

        @Override
        public Optional<CommitOffsets.Member> next(CommitOffsets.Member refused) {
            return member == null ? Optional.empty() : member.next(refused);
        }
    }

    /** Makes later commits use this member's identity. */
    void commitAs(OffsetCommitter.MemberIdentity identity) {
        member = identity;
    }

    /** The group. */
    String group() {
        return config.group().orElseThrow(() -> new IllegalStateException("the consumer has no group configured"));
    }

    /** Commits the current positions and waits. Deleted topics are skipped, since there is nothing to resume in them. */
    void commit() {
        commitExistingTopics(reader.positions(), this::commit);
    }

    /** Commits offsets within a transaction, and waits until they are stored. */
    void commitWithin(CommitOffsets.InTransaction transaction, Map<TopicPartition, Long> offsets) {
        commitExistingTopics(
                new HashMap<>(offsets),
                there -> committer().commitWithin(transaction, there, Deadline.in(operationTimeout)));
    }

    private void commitExistingTopics(
            Map<TopicPartition, Long> positions, Consumer<Map<TopicPartition, Long>> committing) {
        try {
            committing.accept(positions);
        } catch (RequestException e) {
            if (e.code() != ErrorCode.UNKNOWN_TOPIC || !removeGone(positions)) {
                throw e;
            }
            committing.accept(positions);
        }
    }

    private boolean removeGone(Map<TopicPartition, Long> positions) {
        Set<String> gone = positions.keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .filter(this::isGone)
                .collect(Collectors.toSet());
        return positions.keySet().removeIf(partition -> gone.contains(partition.topic()));
    }

    /** Asks other brokers too, because the coordinator may be late to learn of a topic. */
    private boolean isGone(String topic) {
        try {
            caller.topic(topic, false);
            return false;
        } catch (RequestException e) {
            return e.code() == ErrorCode.UNKNOWN_TOPIC;
        }
    }

    /** Commits the offsets and waits. */
    void commit(Map<TopicPartition, Long> offsets) {
        committer().commit(offsets, Deadline.in(operationTimeout));
        reader.settle(offsets);
    }

    private OffsetCommitter committer() {
        if (committer == null) {
            throw new IllegalStateException("group '" + group() + "' has no committer");
        }
        return committer;
    }

    /**
     * Auto-commits in the background if it is due. A consumer that is not a member does so even if nothing has changed, because the
     * coordinator expires offsets that seem unused.
     */
    void now() {
        if (committer == null || !config.autoCommit() || !next.passed()) {
            return;
        }
        next = Deadline.in(config.autoCommitInterval());
        Map<TopicPartition, Long> positions = reader.positions();
        if (member == null || !positions.equals(committer.last())) {
            committer.commitInBackground(positions, Deadline.in(config.autoCommitInterval()));
        }
    }

    /** Auto-commits before partitions are revoked, waiting for a limited time. */
    void last() {
        if (committer == null || !config.autoCommit()) {
            return;
        }
        Duration timeout =
                operationTimeout.compareTo(FINAL_COMMIT_TIMEOUT) < 0 ? operationTimeout : FINAL_COMMIT_TIMEOUT;
        try {
            committer.commit(reader.positions(), Deadline.in(timeout));
        } catch (RequestException | OperationTimeoutException e) {
            // The next reader starts at the last successful commit, so delivery is still at least once.
            return;
        }
    }
}
