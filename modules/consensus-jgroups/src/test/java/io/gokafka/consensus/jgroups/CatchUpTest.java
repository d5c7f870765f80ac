package io.gokafka.consensus.jgroups;

import static io.gokafka.consensus.jgroups.Subject.B;
import static io.gokafka.consensus.jgroups.Subject.C;
import static io.gokafka.consensus.jgroups.Subject.VOTERS;
import static io.gokafka.consensus.jgroups.Subject.ack;
import static io.gokafka.consensus.jgroups.Subject.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.replica.CatchUpBudget;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jgroups.protocols.raft.AppendEntriesRequest;
import org.jgroups.protocols.raft.InstallSnapshotRequest;
import org.jgroups.protocols.raft.LogEntries;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A leads with three committed entries, which C has missed. */
class CatchUpTest {
    private static final BrokerId LAGGING = VOTERS.get(2);

    private final GuardedLibrary a = new GuardedLibrary();

    /** The number of entries in each append. */
    private final List<Integer> appendsToC = new CopyOnWriteArrayList<>();

    CatchUpTest() {
        a.view(Subject.A, B);
        a.winElection(1);
        a.propose();
        a.propose();
        a.receive(ack(B, 1, 3));
        a.onSend = message -> {
            if (C.equals(message.getDest()) && message.getHeader(GuardedRaft.ID) instanceof AppendEntriesRequest) {
                appendsToC.add(message.<LogEntries>getObject().size());
            }
        };
        a.view(Subject.A, B, C);
        a.settle();
    }

    @AfterEach
    void close() {
        a.close();
        assertEquals(List.of(), a.listener.failures());
    }

    @Test
    void aReturningFollowerGetsNoEntryBeforeItHasAnswered() {
        a.propose();

        assertEquals(List.of(0), appendsToC);
    }

    @Test
    void aReadWaitsForTheBudgetThatAllGroupsShare() {
        CatchUpBudget.Share ofOtherGroups = a.budget.ask(LAGGING, CatchUpBudget.BYTES, _ -> {});
        a.receive(refusal(C, 1, 0));
        assertEquals(List.of(0), appendsToC);

        ofOtherGroups.giveBack();
        a.settle();

        assertEquals(List.of(0, 3), appendsToC);
    }

    @Test
    void aSnapshotWaitsForTheBudgetToo() {
        a.replica().snapshot(3, new byte[0]);
        a.replica().dropPrefix(3);
        CatchUpBudget.Share ofOtherGroups = a.budget.ask(LAGGING, CatchUpBudget.BYTES, _ -> {});
        a.receive(refusal(C, 1, 0));
        assertEquals(0, a.sent(InstallSnapshotRequest.class).size());

        ofOtherGroups.giveBack();
        a.settle();

        assertEquals(1, a.sent(InstallSnapshotRequest.class).size());
    }

    /** On a slow link, the message may still be in the transport's queue. */
    @Test
    void aMessageKeepsItsShareWhileTheFollowerIsSilent() {
        a.receive(refusal(C, 1, 0));
        for (int i = 0; i < 20; i++) {
            a.tick();
        }
        assertFalse(isBudgetFree());

        a.receive(ack(C, 1, 3));

        assertTrue(isBudgetFree());
    }

    @Test
    void aFollowerThatLeavesGivesItsShareBack() {
        a.receive(refusal(C, 1, 0));

        a.view(Subject.A, B);
        a.settle();

        assertTrue(isBudgetFree());
    }

    @Test
    void commitsGoOnDuringAReadAndItsFollowerStillReachesTheEnd() {
        Queue<Runnable> reads = new ConcurrentLinkedQueue<>();
        a.reads = reads::add;
        a.receive(refusal(C, 1, 0));
        a.propose();
        a.receive(ack(B, 1, 4));
        assertEquals(4, a.commitIndex());

        a.beforeAppend = () -> { // the read sees entry 4, but not entry 5
            a.beforeAppend = () -> {};
            reads.remove().run();
        };
        a.propose();
        a.tick(); // C is spare

        assertEquals(List.of(0, 4, 1), appendsToC.subList(0, 3));
        assertEquals(0, reads.size());
    }

    @Test
    void aFollowerThatHoldsTooMuchInOtherGroupsIsFedFromTheLog() {
        a.receive(ack(C, 1, 3));
        a.view(Subject.A, C);
        a.budget.holdFor(LAGGING, 128 << 20);
        try {
            a.propose();
            assertEquals(List.of(0), appendsToC);

            a.tick();
            a.receive(ack(C, 1, 3));
            assertEquals(List.of(0, 0, 1), appendsToC);
        } finally {
            a.budget.holdFor(LAGGING, -(128 << 20));
        }
    }

    private boolean isBudgetFree() {
        AtomicBoolean granted = new AtomicBoolean();
        a.budget.ask(LAGGING, CatchUpBudget.BYTES, _ -> granted.set(true)).giveBack();
        return granted.get();
    }
}
