package io.gokafka.consensus.jgroups;

import static io.gokafka.consensus.jgroups.Subject.B;
import static io.gokafka.consensus.jgroups.Subject.C;
import static io.gokafka.consensus.jgroups.Subject.ack;
import static io.gokafka.consensus.jgroups.Subject.append;
import static io.gokafka.consensus.jgroups.Subject.sentBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.storage.Vote;
import io.gokafka.consensus.stack.RaftIds;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Replicas that have lost their disks. */
class BlankReplicaTest {
    private final GuardedLibrary a = new GuardedLibrary();

    @AfterEach
    void close() {
        a.close();
    }

    @Test
    void acknowledgementOfABlankReplicaCommitsNothing() {
        a.winElection(1);

        a.receive(new Note.Uncounted().on(ack(C, 1, 1)));

        assertEquals(0, a.commitIndex());
    }

    /** A and the blank C are a majority, but B and C's lost disk may have elected a later leader. */
    @Test
    void blankReplicaGetsItsGoalOnlyAfterTheOtherVotersHaveConfirmedTheLeader() {
        a.winElection(1);

        a.receive(new Note.GoalWanted(1, 42).on(sentBy(C)));
        assertFalse(a.notes().contains(new Note.Goal(1, 42, 1)));
        a.receive(new Note.Confirmed(1, 1).on(sentBy(B)));

        assertTrue(a.notes().contains(new Note.Goal(1, 42, 1)));
    }

    /** Otherwise {@code topics recover} would refuse to run, because the group has a leader. */
    @Test
    void leaderResignsWhenOnlyBlankFollowersCouldConfirmIt() {
        a.winElection(1);
        a.receive(new Note.GoalWanted(1, 42).on(sentBy(C)));
        IntStream.range(0, 5).forEach(_ -> a.tick());
        assertTrue(a.leads());

        a.receive(new Note.GoalWanted(1, 43).on(sentBy(B)));
        IntStream.range(0, 5).forEach(_ -> a.tick());

        assertFalse(a.leads());
    }

    @Test
    void blankReplicaCountsOnceItHasItsGoal() {
        try (GuardedLibrary blank = new GuardedLibrary(Vote.NONE)) {
            blank.receive(append(B, 1, 0, 0, 1, 1));
            blank.receive(new Note.Goal(1, blank.nanos() + 1, 1).on(sentBy(B))); // meant for the lost disk
            blank.receive(new Note.Goal(1, blank.nanos(), 2).on(sentBy(B)));
            assertEquals(Vote.NONE, blank.store.votes().load());
            assertTrue(blank.notes().contains(new Note.Uncounted()));

            blank.receive(append(B, 1, 1, 1, 1, 1));

            assertEquals(new Vote(1, RaftIds.brokerOf(B)), blank.store.votes().load());
        }
    }

    @Test
    void blankReplicaHasNotCaughtUpBeforeItCounts() {
        try (GuardedLibrary blank = new GuardedLibrary(Vote.NONE)) {
            blank.receive(append(B, 1, 0, 0, 1, 1));
            assertFalse(blank.replica().hasCaughtUp());

            blank.receive(new Note.Goal(1, blank.nanos(), 1).on(sentBy(B)));

            assertTrue(blank.replica().hasCaughtUp());
        }
    }
}
