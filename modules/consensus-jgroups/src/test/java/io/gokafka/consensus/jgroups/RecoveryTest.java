package io.gokafka.consensus.jgroups;

import static io.gokafka.consensus.jgroups.Subject.A;
import static io.gokafka.consensus.jgroups.Subject.B;
import static io.gokafka.consensus.jgroups.Subject.C;
import static io.gokafka.consensus.jgroups.Subject.VOTERS;
import static io.gokafka.consensus.jgroups.Subject.append;
import static io.gokafka.consensus.jgroups.Subject.voteRequest;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.ReplicaGroup;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jgroups.protocols.raft.election.VoteResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Unclean elections, and replicas that have missed one. */
class RecoveryTest {
    private static final long UNCLEAN_TERM = 70_000;

    private final GuardedLibrary a = new GuardedLibrary();

    @AfterEach
    void close() {
        a.close();
    }

    @Test
    void lastReplicaLeadsAloneAlsoAfterARestart() {
        a.receive(append(B, 1, 0, 0, 0, 1, 1));
        a.view(A);
        CompletableFuture<BrokerId> leader = a.replica().leadAlone(VOTERS.subList(0, 1));
        a.settle();
        assertEquals(VOTERS.getFirst(), leader.join());
        assertEquals(3, a.commitIndex());
        assertTrue(ReplicaGroup.wasLedAloneBetween(1, a.store.votes().load().term()));

        a.reopen();
        assertTrue(a.leads());
    }

    @Test
    void replicaThatHasMissedTheElectionGivesNoVote() {
        a.lastTermOfCluster = UNCLEAN_TERM;
        a.receive(voteRequest(B, 2, 0));
        assertEquals(List.of(), a.sent(VoteResponse.class));
    }

    @Test
    void leaderThatHasMissedTheElectionStepsDown() {
        a.winElection(1);
        a.lastTermOfCluster = UNCLEAN_TERM;
        a.replica().housekeep(false);
        a.settle();
        assertFalse(a.leads());
    }

    @Test
    void committedEntriesAreAcknowledgedToTheNewLeaderOnlyAfterAComparison() {
        a.receive(append(B, 1, 0, 0, 3, 1, 1, 1));
        a.receive(append(C, UNCLEAN_TERM, 1, 1, 2));
        assertEquals(1, a.acknowledged());
    }

    /** B's commit index waits for this replica's fsync when C replaces the entries. */
    @Test
    void commitIndexOfTheFormerLeaderDoesNotCoverTheReplacedEntries() {
        a.beforeAppend = () -> {
            a.beforeAppend = () -> {};
            a.post(append(C, UNCLEAN_TERM, 1, 1, 1, UNCLEAN_TERM, UNCLEAN_TERM));
        };

        a.receive(append(B, 1, 0, 0, 3, 1, 1, 1));

        assertEquals(List.of(3L, 1L), List.of(a.acknowledged(), a.commitIndex()));
    }

    @Test
    void logThatBeginsAfterTheEndOfTheNewLeadersLogHasDiverged() {
        a.receive(append(B, 1, 0, 0, 5, 1, 1, 1, 1, 1));
        a.replica().snapshot(5, new byte[0]);
        a.replica().dropPrefix(5);
        a.receive(append(C, UNCLEAN_TERM, 1, 1, 2, UNCLEAN_TERM));
        assertInstanceOf(
                ConsensusException.Diverged.class, a.listener.failures().getFirst());
    }
}
