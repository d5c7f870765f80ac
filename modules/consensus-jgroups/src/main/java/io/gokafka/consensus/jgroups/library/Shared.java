package io.gokafka.consensus.jgroups.library;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Durability;
import io.gokafka.raft.RaftSettings;
import io.gokafka.raft.replica.AnswerTimes;
import io.gokafka.raft.replica.BrokerHealth;
import io.gokafka.raft.replica.BrokerThrottle;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.ElectionRate;
import io.gokafka.raft.replica.Timers;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the groups of one broker share.
 *
 * @param threads starts a virtual thread for each task
 * @param inFlight counts the bytes of all proposals that wait for their commit
 * @param catchUpBytes the bytes that were read for followers that are behind, and are not acknowledged yet
 */
record Shared(
        BrokerId self,
        Durability durability,
        RaftSettings settings,
        Timers timers,
        Executor threads,
        ElectionRate electionRate,
        CatchUpBudget inFlight,
        AtomicLong catchUpBytes,
        BrokerThrottle throttle,
        AnswerTimes answerTimes,
        BrokerHealth health) {
    /** Nanoseconds that an election waits for answers. Answers come later while many groups elect. */
    long voteTimeout() {
        return settings.voteTimeout().toNanos() * (electionRate.isHigh(timers.nanos()) ? 4 : 1);
    }
}
