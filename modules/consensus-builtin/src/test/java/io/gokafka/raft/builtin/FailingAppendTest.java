package io.gokafka.raft.builtin;

import static io.gokafka.raft.builtin.Bench.B;
import static io.gokafka.raft.builtin.Bench.C;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.tck.consensus.Await;
import org.junit.jupiter.api.Test;

/** What a leader whose log takes nothing any more tells those who wait. */
class FailingAppendTest {
    private static Bench leading() {
        Bench bench = Bench.voter().lead();
        bench.arrives(B, new RaftMessage.AppendAck(2, 2, 1, true)).run();
        assertEquals(1, bench.replica().status().commitIndex());
        bench.store.failAppends();
        return bench;
    }

    @Test
    void proposalsAreIndeterminate() {
        Bench bench = leading();
        Proposal first = bench.propose("x");
        Proposal second = bench.propose("y");
        bench.run();
        for (Proposal proposal : new Proposal[] {first, second}) {
            assertTrue(proposal.appended().isDone() && proposal.committed().isDone(), "nobody waits for ever");
            assertInstanceOf(ConsensusException.Indeterminate.class, Await.failure(proposal.committed()));
            assertInstanceOf(ConsensusException.Indeterminate.class, Await.failure(proposal.appended()));
        }
        assertEquals(1, bench.listener.failures().size());
    }

    /** A transfer has appended first what was proposed before it. */
    @Test
    void aTransferHasFailed() {
        Bench bench = leading();
        Proposal proposal = bench.propose("x");
        var transfer = bench.replica().transferLeadership(C);
        bench.run();
        assertTrue(proposal.committed().isDone());
        assertTrue(transfer.isDone(), "nobody waits for ever");
        assertInstanceOf(ConsensusException.ReplicaFailed.class, Await.failure(transfer));
    }
}
