package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.raft.rules.Quorum;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Confirms with the voters that the leader's term is still the latest, for ReadIndex reads (Raft dissertation, section 6.4) and for
 * {@link Refill}.
 *
 * <p>Guard: the library's own reads are never used. They commit the leader's entire log without any acknowledgement.
 *
 * <p><b>Threading.</b> For the group's thread.
 */
final class Confirmations {
    private static final long TIMEOUT = Duration.ofSeconds(10).toNanos();

    private record Read(long round, long since, CompletableFuture<Long> index) {}

    private record WantedGoal(long round, long nonce) {}

    private final Group group;

    /** Pending reads, oldest first. Each waits for a round that starts after the read arrived. */
    private final Deque<Read> reads = new ArrayDeque<>();

    /** Blank replicas that have requested a catch-up goal and not received it yet. Cleared when the term ends. */
    private final Map<BrokerId, WantedGoal> goals = new HashMap<>();

    /** The highest round that each voter, including the leader, has confirmed in this term. Cleared when the term ends. */
    private final Map<BrokerId, Long> confirmed = new HashMap<>();

    /** The number of the latest confirmation round. It only increases, even across terms. */
    private long round;

    private boolean needsRound;

    Confirmations(Group group) {
        this.group = group;
    }

    /** Completes with the commit index once a majority has confirmed the leader after this call. */
    void read(CompletableFuture<Long> index) {
        reads.addLast(new Read(round + 1, group.now(), index));
        needsRound = true;
    }

    /** Registers a blank replica's request for a catch-up goal; see {@link Refill}. */
    void goalWanted(BrokerId replica, long nonce) {
        WantedGoal waiting = goals.get(replica);
        if (waiting == null || waiting.nonce() != nonce) {
            goals.put(replica, new WantedGoal(round + 1, nonce));
        }
        needsRound = true;
    }

    /** Whether a majority of the voters is blank and waiting for a confirmation that cannot succeed without them. */
    boolean isImpossible() {
        return !goals.isEmpty() && Quorum.isMajority(group.voters(), goals::containsKey);
    }

    void confirmed(BrokerId voter, long ofRound) {
        confirmed.merge(voter, ofRound, Math::max);
    }

    /** Starts a round if one is needed, and responds to the requests that are now confirmed. Leader only. */
    void step() {
        if (!needsTick()) {
            return;
        }
        GuardedRaft raft = group.raft();
        if (needsRound) {
            needsRound = false;
            confirmed(group.self(), ++round);
            group.otherVoters()
                    .forEach(voter -> group.outbox().send(voter, new Note.Confirm(raft.currentTerm(), round)));
        }
        long byMajority = Quorum.reachedByMajority(group.voters(), voter -> confirmed.getOrDefault(voter, 0L));
        while (!reads.isEmpty() && reads.getFirst().round() <= byMajority && raft.commitIndex() >= raft.termStart()) {
            reads.removeFirst().index().complete(raft.commitIndex());
        }
        for (BrokerId replica : List.copyOf(goals.keySet())) {
            WantedGoal wanted = Objects.requireNonNull(goals.get(replica));
            if (Quorum.isBlocking(group.voters(), voter -> confirmed.getOrDefault(voter, 0L) >= wanted.round())) {
                goals.remove(replica);
                group.outbox().send(replica, new Note.Goal(raft.currentTerm(), wanted.nonce(), raft.lastAppended()));
            }
        }
    }

    /** Fails reads that have timed out, and requests another round in case messages were lost. */
    void tick() {
        while (!reads.isEmpty() && group.now() - reads.getFirst().since() > TIMEOUT) {
            reads.removeFirst().index().completeExceptionally(new ConsensusException.NotLeader(Optional.empty()));
        }
        goals.keySet().retainAll(group.network().reachable());
        needsRound = needsTick();
    }

    boolean needsTick() {
        return !reads.isEmpty() || !goals.isEmpty();
    }

    /** Pending reads are kept, because this replica may also lead the next term. */
    void endTerm() {
        confirmed.clear();
        goals.clear();
        needsRound = true;
    }

    void failReads(ConsensusException why) {
        while (!reads.isEmpty()) {
            reads.removeFirst().index().completeExceptionally(why);
        }
    }
}
