package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the offsets at which a group resumes. The offsets are durable and replicated when the request is answered.
 *
 * @param group the group
 * @param member the member that commits; empty for a group without members (a consumer with its own assignment, an operator)
 * @param offsets the offsets; those of other partitions stay
 * @param transaction the transaction with which they take effect; empty: they do at once
 */
public record CommitOffsets(
        String group,
        Optional<Member> member,
        Map<TopicPartition, CommittedOffset> offsets,
        Optional<InTransaction> transaction)
        implements Request<CommitOffsets.Result> {
    /** Outside of transactions. */
    public CommitOffsets(String group, Optional<Member> member, Map<TopicPartition, CommittedOffset> offsets) {
        this(group, member, offsets, Optional.empty());
    }

    public CommitOffsets {
        offsets = Copies.of(offsets);
    }

    /** The same commit for other offsets. */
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
     * @param id its id
     * @param epoch its epoch; of a member of a classic group its generation
     * @param instanceId its name when it is a static member (KIP-345)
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
     * They are stored, but for some.
     *
     * @param failures why an offset is not stored: {@code UNKNOWN_TOPIC} or {@code UNKNOWN_PARTITION}; when that is so for all, the
     *     request fails instead
     */
    public record Result(Map<TopicPartition, Failure> failures) implements Response {
        public Result {
            failures = Copies.of(failures);
        }

        /** All are stored. */
        public Result() {
            this(Map.of());
        }
    }
}
