package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** What shared code needs from a consensus plugin's replica to compare logs with pre-votes. All methods run on the group's thread. */
public interface Poller {
    /** The reachable brokers, which include this one only once the replica is connected. */
    Collection<BrokerId> reachable();

    /** The voters according to the replica's log. */
    List<BrokerId> voters();

    /** Whether the replica leads, or reaches a leader. */
    boolean hasLeader();

    /** The replica's own answer to a pre-vote for a term. Changes nothing. */
    RaftMessage.VoteResponse preVote(long term);

    /** Sends a message, which may be lost. */
    void send(BrokerId to, RaftMessage message);

    /** Monotonic time in nanoseconds. */
    long now();

    /** Runs a task on the group's thread after a delay. */
    void after(Duration delay, Runnable task);

    /** Starts a normal election soon. */
    void electSoon();
}
