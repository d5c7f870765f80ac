package io.gokafka.consensus.jgroups;

import static io.gokafka.consensus.jgroups.Subject.B;
import static io.gokafka.consensus.jgroups.Subject.C;
import static io.gokafka.consensus.jgroups.Subject.VOTERS;
import static io.gokafka.consensus.jgroups.Subject.ack;
import static io.gokafka.consensus.jgroups.Subject.append;
import static io.gokafka.consensus.jgroups.Subject.refusal;
import static io.gokafka.consensus.jgroups.Subject.sentBy;
import static io.gokafka.consensus.jgroups.Subject.vote;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.VotersEntry;
import io.gokafka.tck.storage.Batches;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.election.LeaderElected;
import org.jgroups.protocols.raft.election.VoteRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Changes of voters. */
class VoterChangeTest {
    private final GuardedLibrary a = new GuardedLibrary();

    @AfterEach
    void close() {
        a.close();
    }

    /** If only C had A's entry when A is lost, C would refuse B its vote. C is no voter, so nobody could be elected. */
    @Test
    void removedVoterGetsItsRemovalOnlyAfterTheCommit() {
        a.winElection(1);
        a.receive(ack(B, 1, 1));
        a.receive(ack(C, 1, 1));
        AtomicLong entriesToC = new AtomicLong();
        a.onSend = message -> {
            if (message.getHeader(GuardedElection.ID) instanceof VoteRequest) {
                a.post(vote(message.getDest(), 2, 1, 1));
            } else if (C.equals(message.getDest()) && message.getHeader(GuardedRaft.ID) != null) {
                entriesToC.addAndGet(message.<LogEntries>getObject().size());
            }
        };

        var _ = a.replica().changeVoters(VOTERS.subList(0, 2));
        a.settle();
        a.receive(refusal(C, 2, 1));
        assertEquals(VOTERS.subList(0, 2), a.replica().status().voters());
        assertEquals(0, entriesToC.get());
        a.receive(ack(B, 2, 2));
        a.receive(refusal(C, 2, 1));

        assertEquals(1, entriesToC.get());
    }

    /** That entry may remove a voter, which must not be the only one that has it after the leader's crash. */
    @Test
    void firstEntryOfATermIsDurableBeforeItIsSent() {
        List<Long> durableAtAppend = new CopyOnWriteArrayList<>();
        a.onSend = message -> {
            if (message.getHeader(GuardedRaft.ID) != null) {
                durableAtAppend.add(a.store.log().bounds().durableIndex());
            }
        };

        a.winElection(1);

        assertEquals(List.of(1L, 1L), durableAtAppend);
    }

    @Test
    void changeWaitsUntilTheWholeLogIsCommitted() {
        a.winElection(1);
        a.receive(ack(B, 1, 1));
        a.receive(ack(C, 1, 1));
        a.propose();

        var _ = a.replica().changeVoters(VOTERS.subList(0, 2));
        a.settle();
        assertEquals(List.of(), a.sent(VoteRequest.class));

        a.receive(ack(B, 1, 2));
        assertEquals(2, a.sent(VoteRequest.class).size());
    }

    @Test
    void organizerCountsAMajorityOfTheVotersInItsLog() {
        List<BrokerId> five =
                Stream.of("a", "b", "c", "d", "e").map(BrokerId::new).toList();
        RecordBatch change = VotersEntry.toBatch(five, true, Batches.TIME);
        change.assign(0, 1);
        a.receive(append(B, 1, 0, 0, 0, LogEntries.create(StoreLog.entryOf(change.buffer()))));
        a.receive(new Note.Leaving().on(sentBy(B)));
        a.onSend = message -> {
            if (message.getHeader(GuardedElection.ID) instanceof VoteRequest && B.equals(message.getDest())) {
                a.post(vote(B, 2, 1, 1));
                a.view(Subject.A, B);
            }
        };

        a.organize();

        assertFalse(a.sent(VoteRequest.class).isEmpty());
        assertEquals(List.of(), a.sent(LeaderElected.class));
    }
}
