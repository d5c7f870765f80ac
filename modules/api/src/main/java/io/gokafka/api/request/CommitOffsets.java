package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.Map;
import java.util.Optional;

/**
 * Commits the offsets from which a group resumes. They are durable and replicated once the response arrives.
 *
 * @param group the group
 * @param member the committing member; empty for a group without members, as with manual assignment or an operator's reset
 * @param offsets the offsets; other partitions are unaffected
 * @param transaction the transaction with which they take effect; if empty, they take effect immediately
 */
public record CommitOffsets(
        String group,
        Optional<Member> member,
        Map<TopicPartition, CommittedOffset> offsets,
        Optional<InTransaction> transaction)
        implements Request<CommitOffsets.Result> {
    /** Commits outside a transaction. */
    public CommitOffsets(String group, Optional<Member> member, Map<TopicPartition, CommittedOffset> offsets) {
        this(group, member, offsets, Optional.empty());
    }

    public CommitOffsets {
        offsets = Copies.of(offsets);
    }

    /** A copy with different offsets. */
    public CommitOffsets withOffsets(Map<TopicPartition, CommittedOffset> others) {
        return new CommitOffsets(group, member, others, transaction);
    }

    @Override
    public Destination.GroupCoordinator destination() {
        return new Destination.GroupCoordinator(group);
    }

    /**
     * A member of the group.
     *
     * @param id its ID
     * @param epoch its epoch, or its generation in a classic group
     * @param instanceId its instance ID, if it is a static member (KIP-345)
     */
    public record Member(String id, int epoch, Optional<String> instanceId) {
        /** A dynamic member. */
        public Member(String id, int epoch) {
            this(id, epoch, Optional.empty());
        }
    }

    /**
     * A transaction that the offsets belong to.
     *
     * @param transaction the transaction
     * @param producer its producer
     */
    public record InTransaction(TransactionRef transaction, ProducerIdentity producer) {}

    /**
     * The offsets were committed, except for those that failed.
     *
     * @param failures why an offset was not committed: {@code UNKNOWN_TOPIC} or {@code UNKNOWN_PARTITION}. If all of them fail, so does the
     *     request
     */
    public record Result(Map<TopicPartition, Failure> failures) implements Response {
        public Result {
            failures = Copies.of(failures);
        }
    }
}
