package io.gokafka.raft.builtin;

import static io.gokafka.raft.builtin.Bench.B;
import static io.gokafka.raft.builtin.Bench.C;
import static io.gokafka.raft.builtin.Bench.ME;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.Vote;
import io.gokafka.raft.message.RaftMessage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Replicas whose answers take long. */
class DistantFollowerTest {
    private static final List<BrokerId> VOTERS = List.of(ME, B, C);
    private static final long TERM = 2;
    private static final Duration STEP = Duration.ofMillis(50);

    private record Answer(int atStep, RaftMessage message) {}

    /** Plays b, which begins with nothing, at a distance; returns up to where the leader knows its log after a while. */
    private static long matchAfter(Bench bench, Duration roundTrip, Duration time) {
        Queue<Answer> underWay = new ArrayDeque<>();
        long match = 0;
        bench.take(RaftMessage.VoteRequest.class); // of the election
        bench.take(RaftMessage.LeaderQuery.class);
        for (int step = 0; step < time.dividedBy(STEP); step++) {
            bench.pass(STEP);
            for (Bench.Sent sent : List.copyOf(bench.sent)) {
                if (sent.to().equals(B)) {
                    match = Math.max(match, matchWith(sent, match));
                    underWay.add(new Answer(step + (int) roundTrip.dividedBy(STEP), answer(sent, match)));
                }
            }
            bench.sent.clear();
            while (!underWay.isEmpty() && underWay.element().atStep() <= step) {
                bench.arrives(B, underWay.remove().message());
            }
            bench.run();
        }
        return bench.replica().status().matchIndex().getOrDefault(B, 0L);
    }

    private static long matchWith(Bench.Sent sent, long match) {
        if (sent.message() instanceof RaftMessage.InstallSnapshot part) {
            return received(part, sent) == part.head().total() ? part.head().firstIndex() - 1 : 0;
        }
        return sent.message() instanceof RaftMessage.AppendEntries append && append.prevIndex() <= match
                ? append.prevIndex() + append.count()
                : 0;
    }

    private static RaftMessage answer(Bench.Sent sent, long match) {
        return switch (sent.message()) {
            case RaftMessage.InstallSnapshot part -> new RaftMessage.InstallAck(TERM, part.seq(), received(part, sent));
            case RaftMessage.AppendEntries append
            when append.prevIndex() > match -> new RaftMessage.AppendNack(TERM, append.seq(), match);
            case RaftMessage.AppendEntries append -> new RaftMessage.AppendAck(TERM, append.seq(), match, true);
            default -> throw new AssertionError(sent);
        };
    }

    private static int received(RaftMessage.InstallSnapshot part, Bench.Sent sent) {
        return part.position() + sent.payload().remaining();
    }

    @Test
    void itIsSentTheLog() {
        Bench bench = Bench.voter().log(1, 1, 1, 1).lead();
        assertEquals(5, matchAfter(bench, Duration.ofMillis(900), Duration.ofSeconds(10)));
    }

    @Test
    void itIsSentASnapshotOfSeveralParts() {
        Bench bench = new Bench(Map.of("max-message", "4KiB"), ME, B, C);
        bench.store.store(new Vote(1, Optional.of(B)));
        bench.log(1, 1, 1, 1, 1, 1);
        bench.store.snapshots().store(new Snapshot(5, 1, 4, VOTERS, new byte[20_000]));
        bench.store.dropPrefix(4);
        bench.lead();
        assertEquals(7, matchAfter(bench, Duration.ofMillis(900), Duration.ofSeconds(20)));
    }

    /** The leader would begin anew with the snapshot. */
    @Test
    void whoReceivesASnapshotDoesNotAskForTheLeader() {
        Bench bench = Bench.voter().open().peers(B, C).run();
        var head = new RaftMessage.InstallSnapshot.Head(50, 500, 3, 60, 4, 610, VOTERS, 100);
        for (int position = 0; position < 20; position++) {
            bench.arrives(
                            B,
                            new RaftMessage.InstallSnapshot(4, position + 1, head, position),
                            ByteBuffer.wrap(new byte[1]))
                    .run();
            bench.take(RaftMessage.LeaderQuery.class);
            bench.pass(Duration.ofSeconds(5));
            bench.replica().housekeep(true, Duration.ofSeconds(20));
            bench.run();
            assertEquals(List.of(), bench.take(RaftMessage.LeaderQuery.class));
        }
    }
}
