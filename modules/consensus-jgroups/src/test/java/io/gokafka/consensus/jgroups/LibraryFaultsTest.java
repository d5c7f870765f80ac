package io.gokafka.consensus.jgroups;

import static io.gokafka.consensus.jgroups.Subject.A;
import static io.gokafka.consensus.jgroups.Subject.B;
import static io.gokafka.consensus.jgroups.Subject.C;
import static io.gokafka.consensus.jgroups.Subject.ack;
import static io.gokafka.consensus.jgroups.Subject.append;
import static io.gokafka.consensus.jgroups.Subject.elected;
import static io.gokafka.consensus.jgroups.Subject.sentBy;
import static io.gokafka.consensus.jgroups.Subject.vote;
import static io.gokafka.consensus.jgroups.Subject.voteRequest;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.storage.Vote;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jgroups.Address;
import org.jgroups.protocols.raft.AppendEntriesResponse;
import org.jgroups.protocols.raft.election.LeaderElected;
import org.jgroups.protocols.raft.election.VoteRequest;
import org.jgroups.protocols.raft.election.VoteResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Each test plays the same messages to the unchanged library and to the plugin. The library does what can lose an acknowledged record, and the
 * plugin does not. When a new release of the library fails an assertion here, the guard for that fault may be obsolete.
 */
class LibraryFaultsTest {
    private final UnchangedLibrary library = new UnchangedLibrary();
    private final GuardedLibrary plugin = new GuardedLibrary();
    private final List<Subject> both = List.of(library, plugin);

    LibraryFaultsTest() throws Exception {}

    @AfterEach
    void close() {
        both.forEach(Subject::close);
        assertEquals(List.of(), plugin.listener.failures());
    }

    /** Raft, figure 8: B may have an entry of term 2 at that index, be elected, and replace the committed entry. */
    @Test
    void entryOfAnEarlierTermIsCommittedByCountingReplicas() {
        for (Subject a : both) {
            a.receive(append(B, 1, 0, 0, 0, 1));
            a.winElection(3);
            a.receive(ack(C, 3, 1));
        }

        assertEquals(1, library.commitIndex());
        assertEquals(0, plugin.commitIndex());
        plugin.receive(ack(C, 3, 2));
        assertEquals(2, plugin.commitIndex(), "with the first entry of its own term");
    }

    /** C has committed other entries at these indexes. The acknowledgement counts for those entries, which A lacks. */
    @Test
    void emptyAppendCommitsAndAcknowledgesEntriesThatWereNotCompared() {
        for (Subject a : both) {
            a.receive(append(B, 1, 0, 0, 0, 1, 1));
            a.receive(append(C, 2, 0, 0, 2));
        }

        assertEquals(List.of(2L, 2L), List.of(library.commitIndex(), library.acknowledged()));
        assertEquals(List.of(0L, 0L), List.of(plugin.commitIndex(), plugin.acknowledged()));
    }

    @Test
    void repeatedAppendCommitsAndAcknowledgesTheEntriesAfterIt() {
        for (Subject a : both) {
            a.receive(append(B, 1, 0, 0, 0, 1, 1, 1));
            a.receive(append(C, 2, 0, 0, 3, 1));
        }

        assertEquals(List.of(3L, 3L), List.of(library.commitIndex(), library.acknowledged()));
        assertEquals(List.of(1L, 1L), List.of(plugin.commitIndex(), plugin.acknowledged()));
    }

    /** Entries 1 and 2 are committed on A and C, which A does not know yet. If C dies next, A and B elect a leader without them. */
    @Test
    void conflictDeletesTheWholeTerm() {
        for (Subject a : both) {
            a.receive(append(B, 1, 0, 0, 0, 1, 1, 1));
            a.receive(append(C, 2, 3, 2, 2, 2));
        }

        assertEquals(0, library.lastIndex());
        assertEquals(3, plugin.lastIndex());
        plugin.receive(append(C, 2, 0, 0, 2, 1, 1, 2, 2));
        assertEquals(4, plugin.acknowledged());
        assertEquals(2, plugin.store.log().termAt(3));
    }

    @Test
    void repeatedSnapshotDeletesAcknowledgedEntries() {
        for (Subject a : both) {
            a.receive(a.snapshot(5));
            a.receive(append(B, 1, 5, 1, 5, 1));
            assertEquals(6, a.acknowledged());
            a.receive(a.snapshot(5));
        }

        assertEquals(5, library.lastIndex());
        assertEquals(6, plugin.lastIndex());
    }

    /** No follower has answered anything. */
    @Test
    void readCommitsTheLeadersWholeLog() {
        for (Subject a : both) {
            a.winElection(1);
            a.propose();
        }

        var _ = library.read();
        CompletableFuture<?> read = plugin.read();

        assertEquals(1, library.commitIndex());
        assertEquals(0, plugin.commitIndex());
        plugin.receive(ack(C, 1, 2));
        assertFalse(read.isDone(), "the acknowledgement may have been sent before the read");
        plugin.receive(new Note.Confirmed(1, 1).on(sentBy(C)));
        assertEquals(2L, Await.result(read));
    }

    /** B has the best log now. Its vote of an earlier round describes the log that it had then. */
    @Test
    void lateVoteCountsInALaterRound() {
        for (Subject a : both) {
            organize(a, term -> {
                a.post(vote(B, term, 1, 9));
                a.post(vote(B, term - 1, 0, 0));
                a.post(vote(C, term, 0, 0));
            });
        }

        assertEquals(List.of(A), announced(library));
        assertEquals(List.of(B), announced(plugin));
    }

    /** The majority is A and B, and B has entries that A lacks. */
    @Test
    void voteOfAReplicaThatLeftCountsAndItsLogDoesNot() {
        for (Subject a : both) {
            a.view(A, B);
            organize(a, term -> {
                a.post(vote(B, term, 1, 9));
                a.view(A, C);
            });
        }

        assertEquals(List.of(A), announced(library));
        assertEquals(List.of(), announced(plugin));
    }

    /** B commits the entry with A's acknowledgement, and C elects a leader without the entry. */
    @Test
    void voteDuringAnAppendOmitsTheEntryThatIsAcknowledged() {
        for (Subject a : both) {
            a.beforeAppend = () -> a.post(voteRequest(C, 2, 1)); // as another thread of JGroups would
            a.receive(append(B, 1, 0, 0, 0, 1));
            assertEquals(1, a.acknowledged());
            assertEquals(1, a.sent(AppendEntriesResponse.class).getLast().currTerm());
        }

        assertEquals(0, library.votedWithLastIndex());
        assertEquals(1, plugin.votedWithLastIndex());
    }

    /** A may have lost entries of term 1 that its followers have. A would then write other entries at the same indexes and term. */
    @Test
    void repeatedAnnouncementMakesAReplicaLeadItsTermAgain() {
        for (Subject a : both) {
            a.winElection(1);
            a.view(A);
            a.settle();
            assertFalse(a.leads());
            a.view(A, B, C);
            a.receive(elected(A, 1));
        }

        assertTrue(library.leads());
        assertFalse(plugin.leads());
    }

    /** C has missed term 2 and its changes of voters, so C's majority may not overlap the majority of the present voters. */
    @Test
    void organizerWithOutdatedVotersGetsVotes() {
        for (Subject a : both) {
            a.receive(append(B, 2, 0, 0, 0, 2));
            a.receive(voteRequest(C, 3, 1));
        }

        assertEquals(1, library.sent(VoteResponse.class).size());
        assertEquals(0, plugin.sent(VoteResponse.class).size());
    }

    /** A has lost its disk, and with it entries that only A and B had. */
    @Test
    void replicaWithAnEmptyDiskVotes() {
        try (GuardedLibrary blank = new GuardedLibrary(Vote.NONE)) {
            library.receive(voteRequest(C, 5, 1));
            blank.receive(voteRequest(C, 5, 1));

            assertEquals(1, library.sent(VoteResponse.class).size());
            assertEquals(0, blank.sent(VoteResponse.class).size());
        }
    }

    /** A has one entry, so its log is better than an empty one. Its leader has left, and come back as a follower. */
    private static void organize(Subject a, LongConsumer answerInTerm) {
        a.receive(append(B, 1, 0, 0, 0, 1));
        a.onSend = message -> {
            if (message.getHeader(GuardedElection.ID) instanceof VoteRequest request) {
                a.onSend = _ -> {};
                answerInTerm.accept(request.currTerm());
            }
        };
        if (a instanceof GuardedLibrary) {
            a.post(new Note.Leaving().on(sentBy(B)));
        }
        a.organize();
        assertEquals(2, a.sent(VoteRequest.class).getLast().currTerm());
    }

    private static List<Address> announced(Subject a) {
        return a.sent(LeaderElected.class).stream()
                .map(LeaderElected::leader)
                .distinct()
                .toList();
    }
}
