package io.gokafka.client;

import io.gokafka.api.request.Acks;
import io.gokafka.api.request.ErrorCode;

/** A pure decision on how to continue after a partition's oldest batch has failed and nothing is in flight. */
enum BatchRecovery {
    /** Resend it with the same sequence number, followed by the later batches. */
    RETRY,
    /** Neither it nor any later batch is in the log, so send them all in the next epoch. */
    RENUMBER,
    /** Like {@link #RENUMBER}, but under a new identity, because the broker knows a later epoch. */
    REPLACE,
    /** Fail its futures. */
    GIVE_UP;

    /** After this many rejections, each after a new leader lookup, the batch's predecessor is considered permanently lost. */
    static final int MAX_REJECTIONS = 5;

    /**
     * What is known about the failure.
     *
     * @param code the error code
     * @param acks the producer's acknowledgement level
     * @param expired whether the delivery timeout has passed
     * @param topicIsGone whether the topic has been unknown for a while
     * @param uncertain whether any attempt had an unknown outcome
     * @param isForOldTopic whether the topic was re-created after the batch was numbered
     * @param gapBefore whether an earlier batch has failed permanently
     * @param refusals how often its sequence number was rejected
     * @param transactional whether it belongs to a transaction, which has a fixed epoch
     */
    record Situation(
            ErrorCode code,
            Acks acks,
            boolean expired,
            boolean topicIsGone,
            boolean uncertain,
            boolean isForOldTopic,
            boolean gapBefore,
            int refusals,
            boolean transactional) {}

    static BatchRecovery of(Situation s) {
        if (s.acks == Acks.NONE || s.expired || s.topicIsGone) {
            return GIVE_UP;
        }
        if (s.transactional) {
            boolean isLost = s.code == ErrorCode.OUT_OF_ORDER_SEQUENCE && s.refusals >= MAX_REJECTIONS;
            return s.code.isRetriable() && !s.gapBefore && !isLost ? RETRY : GIVE_UP;
        }
        return switch (s.code) {
            case OUT_OF_ORDER_SEQUENCE, PRODUCER_FENCED -> refused(s);
            default -> s.code.isRetriable() ? RETRY : GIVE_UP;
        };
    }

    /**
     * The broker does not have the batch's predecessor. A batch whose outcome was never uncertain is not in the log, and then neither is
     * any later one, because a broker accepts no gaps in the sequence.
     */
    private static BatchRecovery refused(Situation s) {
        if (!s.uncertain) {
            return s.code == ErrorCode.PRODUCER_FENCED ? REPLACE : RENUMBER;
        }
        if (s.gapBefore || s.code == ErrorCode.PRODUCER_FENCED) {
            return GIVE_UP;
        }
        // With acks=leader, a new leader may lack what the old one acknowledged. By Raft's log matching it then lacks
        // this batch too, and
        // the old leader's copy will be truncated. With acks=all that cannot happen, so do not risk a duplicate, unless
        // the topic was
        // re-created and the old log is gone along with anything in it. That too must be reported repeatedly, because a
        // lagging broker
        // mistakes the old topic for the current one.
        boolean isLost = s.acks == Acks.LEADER || s.isForOldTopic;
        return isLost && s.refusals >= MAX_REJECTIONS ? RENUMBER : RETRY;
    }
}
