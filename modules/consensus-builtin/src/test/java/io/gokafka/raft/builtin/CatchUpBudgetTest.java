package io.gokafka.raft.builtin;

import static io.gokafka.raft.builtin.Bench.B;
import static io.gokafka.raft.builtin.Bench.C;
import static io.gokafka.raft.builtin.Bench.ME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.storage.Vote;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.tck.storage.Batches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A broker that comes back is behind in all groups. */
class CatchUpBudgetTest {
    private static final long TERM = 2;
    private static final long LAST = 22;
    private static final int SIZE = 8 << 10;

    private final CatchUpBudget budget = new CatchUpBudget(SIZE);

    /** Leads a group of which b has only the first of 22 entries, each of which needs a message. */
    private Bench leading() {
        Bench bench = new Bench(Map.of("max-message", "4KiB"), ME, B, C).sharing(budget);
        bench.store.store(new Vote(1, Optional.of(B)));
        bench.log(1);
        for (int i = 0; i < 20; i++) {
            bench.store.append(bench.store.bounds().lastIndex() + 1, List.of(Batches.ofSize(1, 3_000)));
        }
        bench.store.sync();
        bench.lead()
                .arrives(C, new RaftMessage.AppendAck(TERM, 100, LAST, true))
                .run();
        bench.sent.clear(); // the term's first entry, which b is too far behind for
        bench.arrives(B, new RaftMessage.AppendNack(TERM, 100, 1)).run();
        bench.arrives(B, new RaftMessage.AppendAck(TERM, 100, 1, true));
        return bench;
    }

    private static List<Bench.Sent> entriesToB(Bench bench) {
        return bench.run().sent.stream()
                .filter(s -> s.to().equals(B) && s.payload().hasRemaining())
                .toList();
    }

    /** Has b answer what it was sent; returns how many bytes that were. */
    private static int answers(Bench bench) {
        List<Bench.Sent> entries = entriesToB(bench);
        bench.sent.clear();
        if (!entries.isEmpty()) {
            RaftMessage.AppendEntries last =
                    (RaftMessage.AppendEntries) entries.getLast().message();
            bench.arrives(B, new RaftMessage.AppendAck(TERM, last.seq(), last.prevIndex() + last.count(), true));
        }
        return entries.stream().mapToInt(s -> s.payload().remaining()).sum();
    }

    private static long match(Bench bench) {
        return bench.replica().status().matchIndex().getOrDefault(B, 0L);
    }

    @Test
    void aSmallHeapGivesLessThanAQuarterToCaches() {
        assertEquals(128 << 20, CatchUpBudget.shareOf(512 << 20));
        assertEquals(64 << 20, CatchUpBudget.shareOf(256 << 20));
        assertEquals(12 << 20, CatchUpBudget.shareOf(100 << 20));
        assertEquals(4 << 20, CatchUpBudget.shareOf(64 << 20));
    }

    @Test
    void onlyTwoReadsOfUnknownSizeRunAtOnce() {
        List<CatchUpBudget.Share> granted = new ArrayList<>();
        for (int group = 0; group < 8; group++) {
            var _ = budget.ask(B, SIZE / 8, granted::add);
        }
        assertEquals(2, granted.size());

        granted.get(0).resize(10);
        assertEquals(3, granted.size());

        granted.get(1).resize(20 * SIZE);
        granted.get(2).resize(20 * SIZE);
        assertEquals(3, granted.size());
    }

    @Test
    void allGroupsTogetherSendNoMoreThanHasRoomAndAllAreServed() {
        List<Bench> groups = List.of(leading(), leading(), leading());
        for (int round = 0; round < 60; round++) {
            groups.forEach(Bench::run);
            int underWay = groups.stream().mapToInt(CatchUpBudgetTest::answers).sum();
            assertTrue(underWay <= SIZE, "under way: " + underWay);
        }
        assertEquals(
                List.of(LAST, LAST, LAST),
                groups.stream().map(CatchUpBudgetTest::match).toList());
    }

    /** Takes all the room there is with one group, and has another wait for it. */
    private Bench waitingFor(Bench greedy) {
        answers(greedy);
        assertEquals(2, entriesToB(greedy).size());
        Bench waiting = leading();
        assertEquals(List.of(), entriesToB(waiting));
        return waiting;
    }

    @Test
    void theRoomOfAReplicaThatLeavesIsForTheOthers() {
        Bench greedy = leading();
        Bench waiting = waitingFor(greedy);
        greedy.replica().peersChanged(Map.of(ME, "me", C, "c"), () -> {});
        greedy.run();
        assertEquals(1, entriesToB(waiting).size());
    }

    @Test
    void theRoomOfALeaderThatIsReplacedIsForTheOthers() {
        Bench greedy = leading();
        Bench waiting = waitingFor(greedy);
        greedy.arrives(C, new RaftMessage.AppendNack(TERM + 1, 0, 0)).run();
        assertEquals(1, entriesToB(waiting).size());
    }

    @Test
    void aReplicaThatNeverAnswersDoesNotStarveTheOthers() {
        Bench greedy = leading();
        Bench waiting = waitingFor(greedy);
        greedy.pass(Duration.ofSeconds(3));
        assertEquals(List.of(), entriesToB(waiting), "what it was sent may still be on its way");
        greedy.pass(Duration.ofSeconds(20));
        assertEquals(1, entriesToB(waiting).size());
    }
}
