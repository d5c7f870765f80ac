package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.KeyWaits;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.feature.share.SharePartition.Moment;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.request.WriteShareStates.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Random histories with lost and overtaken writes, changes of the leader, and replicas that are compacted at different times. */
final class KeyOrderTest {
    private static final ShareGroupConfig CONFIG = Moments.config(1_000, 100, Duration.ofMillis(50), true);
    private static final int JOBS = 60;

    @Test
    void keysKeepTheirOrderAndNoJobIsLost() {
        for (int seed = 0; seed < 300; seed++) {
            new History(seed).run();
        }
    }

    @Test
    void aMillionConsecutiveJobsOfOneKeyTakeTwoEntries() {
        KeyLines lines = new KeyLines();
        LongStream.range(0, 1_000_000).forEach(offset -> lines.add(offset, OptionalLong.of(7)));
        assertEquals(2, lines.entries());
        assertEquals(List.of(1L), lines.finish(0, 0));
        assertEquals(new KeyWaits(999_998, 999_998, 1, false), lines.waits(false, true));
    }

    @Test
    void onlyKeysThatFillTheLinesHoldUpOthers() {
        KeyLines even = new KeyLines();
        KeyLines hot = new KeyLines();
        for (long offset = 0; offset < 1_000; offset++) {
            even.add(offset, OptionalLong.of(offset % 10));
            hot.add(offset, OptionalLong.of(offset % 2 * offset));
        }
        assertFalse(even.waits(true, true).holdsUpOthers());
        assertTrue(even.waits(true, false).holdsUpOthers(), "ten stuck keys leave nothing to deliver");
        assertFalse(even.waits(false, false).holdsUpOthers());
        LongStream.rangeClosed(1_000, 2_000).forEach(offset -> hot.add(offset, OptionalLong.of(-1)));
        assertEquals(new KeyWaits(1_499, 499, 0, true), hot.waits(true, true));
    }

    @Test
    void aLateQueueGetsItsPartOfTheMemoryAndAlwaysItsOldestJob() {
        OrderingMemory memory = new OrderingMemory(new MemoryAccount(64 << 20));
        int shared = (int) memory.maxEntries(0);
        memory.count(0, shared);
        assertEquals(shared / 2, memory.maxEntries(0));
        memory.count(0, shared);
        assertEquals(1, memory.maxEntries(0));
    }

    @Test
    void stuckQueuesLeaveRoomForALaterQueue() {
        OrderingMemory memory = new OrderingMemory(new MemoryAccount(512 << 20));
        for (int queue = 0; queue < 32; queue++) {
            memory.count(0, (int) Math.min(ShareServices.MAX_RANGES, memory.maxEntries(0)));
        }

        assertTrue(memory.maxEntries(0) > 100);
    }

    private static final class History {
        private record Pending(SharePartition.Change change, List<Range> ranges, Runnable answer) {}

        private record Held(long offset, long until) {}

        private final String name;
        private final Random random;
        private final int[] keys;
        private final int maxEntries;
        private final StoredShare stored = Moments.emptyState();
        private final List<Pending> writes = new ArrayList<>();
        private final Map<Integer, Held> held = new TreeMap<>();
        private final Set<Long> deleted = new HashSet<>();
        private final Set<Long> mayBeOver = new HashSet<>();
        private KeyOrder order;
        private long millis;

        History(int seed) {
            name = "seed " + seed;
            random = new Random(seed);
            keys = random.ints(JOBS, 0, 1 + seed % 7).toArray();
            maxEntries = 1 + random.nextInt(30);
            order = new KeyOrder(stored.toState(), List.of(), Moments.at(0, CONFIG, 100));
        }

        void run() {
            for (int step = 0; stored.toState().startOffset() < JOBS; step++) {
                assertTrue(step < 100_000, name + ": the queue is stuck");
                switch (random.nextInt(20)) {
                    case 0 -> changeLeader();
                    case 1 -> compact(step);
                    case 2, 3 -> pass();
                    case 4, 5, 6 -> read();
                    case 7, 8, 9, 10 -> fetch();
                    case 11, 12, 13, 14 -> acknowledge();
                    default -> commit();
                }
            }
            assertEquals(JOBS, mayBeOver.size(), name);
        }

        private Moment now() {
            return Moments.at(millis, CONFIG, 100);
        }

        private void changeLeader() {
            writes.stream().filter(_ -> random.nextBoolean()).forEach(this::merge);
            writes.clear();
            deleted.removeIf(_ -> random.nextBoolean());
            order = new KeyOrder(stored.toState(), List.of(), now());
        }

        private void compact(int step) {
            long offset = stored.toState().startOffset() + random.nextInt(5);
            if (offset < JOBS && step % 3 == 0) {
                deleted.add(offset);
                mayBeOver.add(offset);
            }
        }

        private void pass() {
            if (writes.isEmpty()) {
                millis += random.nextInt(20_000);
                held.values().removeIf(each -> each.until <= millis);
            }
            write(order.partition().expire(now()), List.of(), () -> {});
        }

        private void read() {
            long last = Math.min(JOBS - 1, order.firstUnread() + random.nextInt(10));
            List<KeyOrder.Job> jobs = LongStream.rangeClosed(order.firstUnread(), last)
                    .filter(offset -> !deleted.contains(offset))
                    .mapToObj(offset -> new KeyOrder.Job(offset, OptionalLong.of(keys[(int) offset])))
                    .toList();
            order.read(List.of(new KeyOrder.Stretch(last, jobs, true)), maxEntries, now());
            assertTrue(order.lines().entries() <= maxEntries, name);
        }

        private void fetch() {
            order.partition().endPauses(now());
            for (long offset : order.partition().available(0, JOBS, 1)) {
                if (deleted.contains(offset)) {
                    order.skipDeleted(offset, deleted.contains(offset + 1) ? offset + 1 : offset, now());
                } else {
                    order.partition().acquire(Moments.claim("worker", 1, true), offset, now());
                    write(
                            order.partition().expire(now()),
                            List.of(new KeyLines.Run(offset, offset)),
                            () -> receive(offset));
                }
            }
        }

        private void receive(long offset) {
            int key = keys[(int) offset];
            assertNull(
                    held.put(key, new Held(offset, millis + Moments.LOCK.toMillis())), name + ": a key is held twice");
            assertTrue(
                    stored.toState().ranges().stream()
                            .flatMapToLong(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset()))
                            .noneMatch(earlier -> earlier < offset && keys[(int) earlier] == key),
                    name + ": a job came too early");
        }

        private void acknowledge() {
            Held job = held.remove(keys[random.nextInt(JOBS)]);
            if (job == null) {
                return;
            }
            AcknowledgeType type = random.nextInt(4) == 0 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT;
            try {
                Acknowledgement given = new Acknowledgement(job.offset, job.offset, List.of(type));
                write(order.partition().acknowledge("worker", List.of(given), now()), List.of(), () -> {});
                if (type == AcknowledgeType.ACCEPT) {
                    mayBeOver.add(job.offset);
                }
            } catch (RequestException e) {
                assertEquals(ErrorCode.INVALID_RECORD_STATE, e.code());
            }
        }

        private void write(SharePartition.Change change, List<KeyLines.Run> locked, Runnable answer) {
            List<Range> ranges = new ArrayList<>(change.ranges());
            ranges.addAll(order.toStore(locked, now()));
            writes.add(new Pending(change, ranges, answer));
        }

        private void commit() {
            if (!writes.isEmpty()) {
                Pending write = writes.remove(random.nextInt(writes.size()));
                merge(write);
                order.partition().stored(write.change);
                order.stored(write.change, now());
                write.answer.run();
            }
        }

        private void merge(Pending write) {
            stored.merge(new Write(Moments.KEY, 1, 1, write.ranges, 0, 0, 0, 0));
        }
    }
}
