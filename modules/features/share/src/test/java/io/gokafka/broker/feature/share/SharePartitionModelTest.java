package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareFetch.Acquired;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.common.request.WriteShareStates.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Seeded runs of a share partition and its stored state against a model that knows each offset. Workers accept, release, reject, crash and stall.
 * Writes are repeated and overtake each other, and leaders change.
 */
final class SharePartitionModelTest {
    private static final int OFFSETS = 300;
    private static final List<String> MEMBERS = List.of("a", "b", "c");

    @Test
    @Tag("slow")
    void everyRecordEndsOnceAndNoneIsHeldTwice() {
        for (long seed = 0; seed < 300; seed++) {
            try {
                new Run(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e, e);
            }
        }
    }

    private record Sent(Write write, SharePartition.Change change) {}

    private static final class Run {
        private final SplittableRandom random;
        private final ShareGroupConfig config;
        private final int maxRanges;
        private final List<SharePartition.Batch> log = new ArrayList<>();
        private final BitSet records = new BitSet();
        private final StoredShare stored = Moments.emptyState();
        private final List<Sent> unanswered = new ArrayList<>();
        private final List<Write> everSent = new ArrayList<>();

        /** Who holds each offset in this term, and until when. */
        private final Map<Long, String> holders = new TreeMap<>();

        private final Map<Long, Long> deadlines = new HashMap<>();
        private final int[] countsOfTerm = new int[OFFSETS];
        private final BitSet accepted = new BitSet();
        private final BitSet deadLetters = new BitSet();

        /** Offsets whose end the leader has seen stored. */
        private final BitSet confirmed = new BitSet();

        private SharePartition partition;
        private long term = 1;
        private long millis;

        Run(long seed) {
            random = new SplittableRandom(seed);
            config = Moments.config(
                    2 + random.nextInt(9), 5 + random.nextInt(100), Duration.ofSeconds(random.nextInt(2)), true);
            maxRanges = 3 + random.nextInt(40);
            for (int first = 0; first < OFFSETS; ) {
                int last = Math.min(OFFSETS - 1, first + random.nextInt(12));
                int kind = last == OFFSETS - 1 ? random.nextInt(9) : random.nextInt(10);
                if (kind < 9) { // the others are compacted away
                    log.add(new SharePartition.Batch(first, last, kind < 8));
                }
                records.set(first, last + 1, kind < 8);
                first = last + 1;
            }
            partition = new SharePartition(stored.toState(), List.of(), now());
        }

        void run() {
            for (int step = 0; step < 400; step++) {
                String member = MEMBERS.get(random.nextInt(MEMBERS.size()));
                switch (random.nextInt(20)) {
                    case 0, 1, 2, 3, 4 -> fetch(member);
                    case 5, 6, 7, 8 -> acknowledge(member, AcknowledgeType.values());
                    case 9, 10, 11, 12, 13 -> answer();
                    case 14 -> repeatOldWrite();
                    case 15 -> crash(member);
                    case 16, 17 -> pass(random.nextInt(20_000));
                    case 18 -> writeDeadLetters();
                    default -> changeLeader();
                }
                check();
            }
            for (int round = 0; stored.toState().startOffset() < OFFSETS; round++) {
                assertTrue(round < 5000, () -> "the queue is stuck at " + stored.toState());
                fetch("a");
                acknowledge("a", AcknowledgeType.ACCEPT);
                writeDeadLetters();
                pass(5_000);
                while (!unanswered.isEmpty()) {
                    answer();
                }
                check();
            }
            assertEquals(0, partition.ranges());
        }

        /** The stored state finishes only records that were accepted or dead-lettered, and never opens a confirmed one again. */
        private void check() {
            ShareState state = stored.toState();
            BitSet finished = new BitSet();
            finished.set(0, (int) state.endOffset());
            state.ranges().forEach(range -> finished.clear((int) range.firstOffset(), (int) range.lastOffset() + 1));
            BitSet reopened = (BitSet) confirmed.clone();
            reopened.andNot(finished);
            assertTrue(reopened.isEmpty(), () -> "open again: " + reopened);
            finished.and(records);
            finished.andNot(accepted);
            finished.andNot(deadLetters);
            assertTrue(finished.isEmpty(), () -> "lost: " + finished);
            assertEquals(holders.size(), partition.locked());
        }

        private void fetch(String member) {
            int wanted = 1 + random.nextInt(40);
            Claim claim = Moments.claim(member, wanted, random.nextBoolean());
            boolean isExact = claim.isExact();
            partition
                    .nextOffset(OFFSETS, now())
                    .ifPresent(from -> partition.acquire(
                            claim,
                            from,
                            log.stream()
                                    .filter(batch -> batch.last() >= from)
                                    .limit(1 + random.nextInt(6))
                                    .toList(),
                            now()));
            assertTrue(!isExact || claim.count() <= wanted);
            if (random.nextInt(10) == 0) {
                partition.giveBack(member, claim.acquired());
                return;
            }
            for (Acquired range : claim.acquired()) {
                for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                    int at = (int) offset;
                    assertTrue(records.get(at) && !confirmed.get(at), "no record to deliver at " + offset);
                    assertFalse(holders.containsKey(offset), "held twice: " + offset);
                    assertTrue(countsOfTerm[at] == 0 || range.deliveryCount() == countsOfTerm[at] + 1);
                    assertTrue(range.deliveryCount() <= config.deliveryCountLimit());
                    countsOfTerm[at] = range.deliveryCount();
                    hold(offset, member);
                }
            }
        }

        private void hold(long offset, String member) {
            holders.put(offset, member);
            deadlines.put(offset, millis + Moments.LOCK.toMillis());
        }

        private void acknowledge(String member, AcknowledgeType... choices) {
            List<Acknowledgement> given = new ArrayList<>();
            for (long offset : List.copyOf(holders.keySet())) {
                if (member.equals(holders.get(offset)) && random.nextInt(5) > 0) {
                    AcknowledgeType type = choices[random.nextInt(choices.length)];
                    List<AcknowledgeType> types = new ArrayList<>();
                    if (!given.isEmpty() && given.getLast().lastOffset() == offset - 1) {
                        types.addAll(given.removeLast().types());
                    }
                    types.add(type);
                    given.add(new Acknowledgement(offset - types.size() + 1, offset, types));
                    holders.remove(offset);
                    switch (type) {
                        case ACCEPT, GAP -> accepted.set((int) offset);
                        case RENEW -> hold(offset, member);
                        case RELEASE, REJECT -> {}
                    }
                }
            }
            if (!given.isEmpty()) {
                assertThrows(RequestException.class, () -> partition.acknowledge("stranger", given, now()));
            }
            send(partition.acknowledge(member, given, now()));
        }

        private void crash(String member) {
            holders.values().removeIf(member::equals);
            send(partition.releaseAll(member, now()));
        }

        private void pass(long time) {
            millis += time;
            holders.keySet().removeIf(offset -> deadlines.getOrDefault(offset, 0L) <= millis);
            send(partition.expire(now()));
        }

        private void writeDeadLetters() {
            List<Range> written = partition.deadLetters(1 + random.nextInt(20));
            written.forEach(range -> deadLetters.set((int) range.firstOffset(), (int) range.lastOffset() + 1));
            send(partition.archive(written));
        }

        private void send(SharePartition.Change change) {
            Write write = new Write(Moments.KEY, 1, term, change.ranges(), partition.retried(), partition.dead(), 0, 0);
            unanswered.add(new Sent(write, change));
            everSent.add(write);
        }

        private void answer() {
            if (!unanswered.isEmpty()) {
                Sent sent = unanswered.remove(random.nextInt(unanswered.size()));
                stored.merge(sent.write);
                partition.stored(sent.change);
                sent.write.ranges().stream()
                        .filter(range -> range.stage() == Stage.FINISHED)
                        .forEach(range -> confirmed.set((int) range.firstOffset(), (int) range.lastOffset() + 1));
            }
        }

        /** A write arrives, or arrives again, and nobody hears its answer. */
        private void repeatOldWrite() {
            if (!everSent.isEmpty()) {
                Write write = everSent.get(random.nextInt(everSent.size()));
                ShareState before = stored.toState();
                stored.merge(write);
                if (write.term() < term || unanswered.stream().noneMatch(sent -> sent.write.equals(write))) {
                    assertEquals(before, stored.toState());
                }
            }
        }

        private void changeLeader() {
            if (random.nextInt(4) == 0) {
                stored.open(++term);
                partition = new SharePartition(stored.toState(), List.of(), now());
                unanswered.clear();
                holders.clear();
                Arrays.fill(countsOfTerm, 0);
            }
        }

        private SharePartition.Moment now() {
            return Moments.at(millis, config, maxRanges);
        }
    }
}
