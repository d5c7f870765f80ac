package io.gokafka.raft.builtin;

import static io.gokafka.raft.builtin.Bench.B;
import static io.gokafka.raft.builtin.Bench.C;
import static io.gokafka.raft.builtin.Bench.ME;
import static io.gokafka.raft.builtin.Bench.TERM;
import static io.gokafka.raft.builtin.Bench.ack;
import static io.gokafka.raft.builtin.Bench.leading;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Vote;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.tck.storage.Batches;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a leader sends to its followers, and when. */
class ReplicatorTest {
    @Test
    void entriesAreSentBeforeTheLeadersOwnSync() {
        Bench bench = leading();
        bench.propose("x");
        bench.propose("y");
        bench.run();
        assertEquals(List.of("append", "sync"), bench.store.calls(), "both at once");
        List<RaftMessage.AppendEntries> appends = bench.take(RaftMessage.AppendEntries.class);
        assertEquals(2, appends.size(), "one message a follower");
        assertEquals(2, appends.getFirst().count());
    }

    @Test
    void followersLearnAtOnceWhatIsCommitted() {
        Bench bench = leading();
        bench.propose("x");
        bench.run();
        bench.take(RaftMessage.AppendEntries.class);
        bench.arrives(B, ack(101, 2)).run();
        assertEquals(
                List.of(2L),
                bench.take(RaftMessage.AppendEntries.class).stream()
                        .map(RaftMessage.AppendEntries::commit)
                        .toList());
    }

    @Test
    void aReadOfUnindexedEntriesHoldsNoBudgetAndIsRepeated() {
        Bench bench = new Bench(Map.of(), ME, B, C);
        bench.store.store(new Vote(1, Optional.of(B)));
        bench.log(1, 1, 1).lead();
        bench.arrives(C, ack(100, 4)).run();
        bench.store.indexed(false);
        bench.arrives(B, new RaftMessage.AppendNack(TERM, 100, 1)).run();
        bench.arrives(B, ack(100, 1)).run();
        for (int tries = 0; tries < 40; tries++) { // more reads than the budget has room for
            bench.pass(Replicator.UNINDEXED_RETRY);
        }
        bench.sent.clear();
        bench.store.indexed(true);
        bench.pass(Replicator.UNINDEXED_RETRY);
        assertTrue(bench.sent.stream()
                .anyMatch(sent -> sent.to().equals(B) && sent.payload().hasRemaining()));
    }

    @Test
    void aFollowerFarBehindIsSentBoundedPieces() {
        Bench bench = new Bench(Map.of("max-message", "16KiB", "window", "64KiB"), ME, B, C);
        bench.store.store(new Vote(1, Optional.of(B)));
        bench.log(1);
        for (int i = 0; i < 200; i++) {
            bench.store.append(bench.store.bounds().lastIndex() + 1, List.of(Batches.ofSize(1, 4_000)));
        }
        bench.store.sync();
        bench.lead();
        bench.arrives(C, ack(100, 202)).run();
        bench.sent.clear();
        bench.arrives(B, new RaftMessage.AppendNack(TERM, 100, 1)).run();
        bench.arrives(B, ack(100, 1)).run();
        long match = 1;
        while (match < 202) {
            List<Bench.Sent> pieces = bench.sent.stream()
                    .filter(s -> s.to().equals(B) && s.payload().hasRemaining())
                    .toList();
            bench.sent.clear();
            assertFalse(pieces.isEmpty());
            int bytes = 0;
            for (Bench.Sent piece : pieces) {
                assertTrue(piece.payload().remaining() <= 16 << 10);
                bytes += piece.payload().remaining();
                RaftMessage.AppendEntries append = (RaftMessage.AppendEntries) piece.message();
                assertEquals(match, append.prevIndex(), "nothing is skipped");
                match = append.prevIndex() + append.count();
            }
            assertTrue(bytes <= 80 << 10, "on the way: " + bytes);
            bench.arrives(B, ack(1_000 + match, match)).run();
        }
    }

    @Test
    void anIdleLeaderSendsNothing() {
        Bench bench = leading();
        bench.pass(Duration.ofSeconds(5));
        bench.sent.clear();
        bench.pass(Duration.ofMinutes(10));
        assertEquals(List.of(), bench.sent);
    }

    @Test
    void aLostMessageIsRepeated() {
        Bench bench = leading();
        bench.propose("x");
        bench.run();
        bench.sent.clear();
        bench.pass(Duration.ofSeconds(5));
        assertTrue(bench.take(RaftMessage.AppendEntries.class).stream().anyMatch(a -> a.reply() && a.prevIndex() == 1));
    }

    @Test
    void aFollowerWhoseLogEndsWithinAHoleIsSentTheHole() {
        Bench bench = Bench.voter().log(1, 1);
        bench.store.append(3, List.of(Batches.hole(1, 10, 12), Batches.of(1, "behind it")));
        bench.store.sync();
        bench.lead();
        bench.arrives(C, ack(100, 14)).run();
        bench.sent.clear();
        bench.arrives(B, new RaftMessage.AppendNack(TERM, 100, 7)).run();
        bench.arrives(B, ack(100, 7)).run();

        Bench.Sent piece = bench.sent.stream()
                .filter(s -> s.to().equals(B) && s.payload().hasRemaining())
                .findFirst()
                .orElseThrow();
        RaftMessage.AppendEntries append = (RaftMessage.AppendEntries) piece.message();
        assertEquals(7, append.prevIndex());
        assertEquals(1, append.prevTerm());
        assertEquals(bench.store.bounds().lastIndex(), append.prevIndex() + append.count());
        assertEquals(10, RecordBatch.at(piece.payload()).entries());
    }

    @Test
    void aDamagedEntryIsNotSentAndStopsTheReplica() {
        Bench bench = Bench.voter().log(1, 1, 1, 1).lead();
        bench.arrives(C, ack(100, 5)).run();
        bench.sent.clear();
        bench.store.damageReads();
        bench.arrives(B, new RaftMessage.AppendNack(TERM, 100, 1)).run();
        bench.arrives(B, ack(100, 1)).run();
        assertTrue(bench.sent.stream().noneMatch(s -> s.payload().hasRemaining()));
        assertInstanceOf(CorruptLogException.class, bench.listener.failures().getFirst());
    }

    @Test
    void aFollowerThatTakesNothingIsSentOneMessageAtATime() {
        Bench bench = new Bench(Map.of("max-message", "4KiB"), ME, B, C);
        bench.store.store(new Vote(1, Optional.of(B)));
        bench.log(1);
        for (int i = 0; i < 20; i++) {
            bench.store.append(bench.store.bounds().lastIndex() + 1, List.of(Batches.ofSize(1, 3_000)));
        }
        bench.store.sync();
        bench.lead();
        bench.arrives(B, new RaftMessage.AppendNack(TERM, 100, 1)).run();
        bench.sent.clear();
        bench.arrives(B, ack(100, 1)).run();
        assertEquals(1, entriesTo(bench, B), "it may have no room");
        bench.arrives(B, ack(101, 1)).run();
        assertEquals(0, entriesTo(bench, B));
        bench.pass(Duration.ofSeconds(3));
        bench.arrives(B, ack(1_000, 1)).run();
        assertEquals(1, entriesTo(bench, B), "and is tried again");
        bench.arrives(B, ack(1_001, 2)).run();
        assertTrue(entriesTo(bench, B) > 10, "now it has");
    }

    /** It led, or followed, a leader that this one knows nothing of: as after an operator let a replica lead alone. Comparing would never end. */
    @Test
    void aReplicaThatHasMoreCommittedThanTheLeaderIsToldToStop() {
        Bench bench = leading();
        bench.arrives(B, new RaftMessage.AppendNack(TERM, 100, 600)).run();
        List<RaftMessage.AppendEntries> told = bench.take(RaftMessage.AppendEntries.class);
        assertEquals(1, told.size());
        assertEquals(600, told.getFirst().prevIndex());
        assertEquals(0, told.getFirst().prevTerm(), "no entry has that");
    }

    private static long entriesTo(Bench bench, BrokerId replica) {
        long messages = bench.sent.stream()
                .filter(s -> s.to().equals(replica) && s.payload().hasRemaining())
                .count();
        bench.sent.clear();
        return messages;
    }
}
