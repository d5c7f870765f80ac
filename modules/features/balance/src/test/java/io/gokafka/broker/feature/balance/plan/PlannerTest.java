package io.gokafka.broker.feature.balance.plan;

import static io.gokafka.broker.feature.balance.plan.Layouts.GB;
import static io.gokafka.broker.feature.balance.plan.Layouts.after;
import static io.gokafka.broker.feature.balance.plan.Layouts.allPartitions;
import static io.gokafka.broker.feature.balance.plan.Layouts.brokers;
import static io.gokafka.broker.feature.balance.plan.Layouts.copies;
import static io.gokafka.broker.feature.balance.plan.Layouts.fewestCopies;
import static io.gokafka.broker.feature.balance.plan.Layouts.fill;
import static io.gokafka.broker.feature.balance.plan.Layouts.gap;
import static io.gokafka.broker.feature.balance.plan.Layouts.id;
import static io.gokafka.broker.feature.balance.plan.Layouts.ids;
import static io.gokafka.broker.feature.balance.plan.Layouts.leaders;
import static io.gokafka.broker.feature.balance.plan.Layouts.partition;
import static io.gokafka.broker.feature.balance.plan.Layouts.racksOf;
import static io.gokafka.broker.feature.balance.plan.Layouts.replicas;
import static io.gokafka.broker.feature.balance.plan.Layouts.scattered;
import static io.gokafka.broker.feature.balance.plan.Layouts.topic;
import static io.gokafka.broker.feature.balance.plan.Layouts.with;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.DescribeBalance.Reason;
import io.gokafka.broker.feature.balance.plan.Layout.Broker;
import io.gokafka.broker.feature.balance.plan.Layout.Disk;
import io.gokafka.broker.feature.balance.plan.Layout.Freedom;
import io.gokafka.broker.feature.balance.plan.Layout.Partition;
import io.gokafka.broker.feature.balance.plan.Layout.State;
import io.gokafka.broker.feature.balance.plan.Layout.Topic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Examples, and properties over seeded layouts. A failure names the seed. */
final class PlannerTest {
    private static final int SEEDS = Integer.getInteger("planner.seeds", 300);

    @Test
    void aFourthBrokerGetsItsShareAndNothingElseMoves() {
        List<Partition> partitions = IntStream.range(0, 12)
                .mapToObj(p -> partition(GB, p % 3, (p + 1) % 3, (p + 2) % 3))
                .toList();
        Layout layout = new Layout(brokers(4, 0), List.of(topic(0, partitions)));

        Plan plan = Planner.balance(layout);

        assertEquals(9, copies(plan));
        assertTrue(plan.steps().stream().allMatch(step -> step.added().equals(ids(3))));
        assertEquals(3, plan.steps().stream().filter(PlannerTest::changesLeader).count());
        assertEven(after(layout, plan), "example");
    }

    @Test
    void unevenLeadersAreMendedWithoutACopy() {
        Layout layout = new Layout(brokers(3, 0), List.of(topic(0, Collections.nCopies(6, partition(GB, 0, 1, 2)))));

        Plan plan = Planner.balance(layout);

        assertEquals(
                Collections.nCopies(4, Reason.LEADERS),
                plan.steps().stream().map(Plan.Step::reason).toList());
        assertEven(after(layout, plan), "example");
    }

    @Test
    void aNewBrokerGetsItsShareOfTopicsWithOnePartition() {
        List<Topic> topics = IntStream.range(0, 40)
                .mapToObj(t -> topic(t, List.of(partition(GB, 0, 1, 2))))
                .toList();
        Layout layout = new Layout(brokers(4, 0), topics);

        Layout even = after(layout, Planner.balance(layout));

        assertTrue(gap(replicas(even, allPartitions(even))) <= 2);
        assertTrue(gap(leaders(even, allPartitions(even))) <= 2);
    }

    @Test
    void onePlanEvensEachTopicWithNearlyTheFewestCopies() {
        long copies = 0;
        long fewest = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            Random random = new Random(seed);
            int count = 3 + random.nextInt(10);
            Layout layout = new Layout(brokers(count, 0), topics(random, 3 + random.nextInt(count - 2)));

            Plan plan = Planner.balance(layout);

            Layout even = after(layout, plan);
            assertEven(even, "seed " + seed);
            assertEquals(Plan.EMPTY, Planner.balance(even), "seed " + seed);
            assertTrue(copies(plan) <= fewestCopies(layout) * 1.1 + 2 * count, "seed " + seed);
            copies += copies(plan);
            fewest += fewestCopies(layout);
        }
        assertTrue(copies <= fewest * 1.03, copies + " copies instead of " + fewest);
    }

    @Test
    void racksComeFirstAndRacksOfEqualSizeAllowEvenTopics() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Random random = new Random(seed);
            int racks = 2 + random.nextInt(3);
            int count = racks * (2 + random.nextInt(3));
            Layout layout = new Layout(brokers(count, racks), topics(random, 3 + random.nextInt(count - 2)));

            Layout even = after(layout, Planner.balance(layout));

            for (Partition partition : allPartitions(even)) {
                assertEquals(Math.min(racks, partition.replicas().size()), racksOf(even, partition), "seed " + seed);
            }
            assertEven(even, "seed " + seed);
            assertEquals(Plan.EMPTY, Planner.balance(even), "seed " + seed);
        }
    }

    @Test
    void aBrokerAloneInItsRackKeepsAReplicaOfEachPartition() {
        Layout layout = new Layout(brokers(5, 3), List.of(scattered(new Random(1), 0, 12, 3, 5)));

        Layout even = after(layout, Planner.balance(layout));

        assertEquals(
                List.of(6, 6, 12, 6, 6),
                IntStream.of(replicas(even, allPartitions(even))).boxed().toList());
        assertTrue(gap(leaders(even, allPartitions(even))) <= 1);
    }

    @Test
    void repairCopiesOnlyWhatWasLostAndSpreadsItEvenly() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Random random = new Random(seed);
            int count = 4 + random.nextInt(8);
            Layout scattered = new Layout(brokers(count, 0), topics(random, count));
            Layout even = after(scattered, Planner.balance(scattered));
            Layout layout = new Layout(with(even.brokers(), 0, State.LOST), even.topics());

            Plan plan = Planner.repair(layout);

            long lost = allPartitions(layout).stream()
                    .filter(partition -> partition.replicas().contains(id(0)))
                    .count();
            assertEquals(lost, copies(plan), "seed " + seed);
            assertEquals(lost, plan.steps().size(), "seed " + seed);
            assertEquals(0, plan.unrepaired(), "seed " + seed);
            Layout repaired = after(layout, plan);
            assertTrue(copies(Planner.balance(repaired)) <= lost / 4 + count, "seed " + seed);
        }
    }

    @Test
    void repairReplacesALostReplicaOfAPinnedPartitionInTheLostRack() {
        Partition pinned = new Partition(ids(0, 1, 2), GB, Freedom.REPAIR_ONLY);
        Partition offline = new Partition(ids(1), GB, Freedom.FIXED);
        Layout layout = new Layout(with(brokers(6, 3), 1, State.LOST), List.of(topic(0, List.of(pinned, offline))));

        Plan plan = Planner.repair(layout);

        assertEquals(
                List.of(ids(0, 4, 2)), plan.steps().stream().map(Plan.Step::to).toList());
        assertEquals(1, plan.unrepaired());
    }

    @Test
    void repairStopsWhereTheDisksWouldBeFull() {
        List<Broker> brokers = with(disks(100, 50, 50, 50, 65), 0, State.LOST);
        Layout layout = new Layout(brokers, List.of(topic(0, Collections.nCopies(5, partition(10 * GB, 0, 1, 2)))));

        Plan plan = Planner.repair(layout);

        assertEquals(2, plan.steps().size());
        assertEquals(3, plan.unrepaired());
    }

    @Test
    void aFullerDiskSwapsLargeReplicasForSmallOnes() {
        List<Partition> partitions = new ArrayList<>(Collections.nCopies(6, partition(10 * GB, 0)));
        partitions.addAll(Collections.nCopies(6, partition(0, 1)));
        Layout layout = new Layout(disks(100, 60, 0), List.of(topic(0, partitions)));

        Layout even = after(layout, Planner.balance(layout));

        assertEquals(0.3, fill(even.brokers().getFirst()), 0.001);
        assertEven(even, "example");
        assertEquals(Plan.EMPTY, Planner.balance(even));
    }

    @Test
    void aNearlyFullDiskGivesReplicasAwayAndIsNotRefilled() {
        List<Partition> partitions = new ArrayList<>(Collections.nCopies(19, partition(5 * GB, 0)));
        partitions.addAll(Collections.nCopies(19, partition(5 * GB, 1)));
        Broker large = new Broker(id(1), Optional.empty(), State.UP, new Disk(1000 * GB, 905 * GB, 0));
        Layout layout = new Layout(List.of(disks(100, 95).getFirst(), large), List.of(topic(0, partitions)));

        Layout relieved = after(layout, Planner.balance(layout));

        assertEquals(0.85, fill(relieved.brokers().getFirst()), 0.001);
        assertEquals(Plan.EMPTY, Planner.balance(relieved));
    }

    /** Uneven racks, tight disks of different sizes, pins, and brokers that are away or lost. Only a part of each plan is carried out. */
    @Test
    @Tag("slow")
    void whateverTheClusterIsLikePlansObeyTheRulesAndComeToRest() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Random random = new Random(seed);
            Layout layout = awkward(random);
            int plans = 0;
            for (Plan plan = Planner.balance(layout); !plan.steps().isEmpty(); plan = Planner.balance(layout)) {
                assertTrue(++plans <= 12, "seed " + seed + " does not come to rest: " + plan);
                assertRules(layout, plan, "seed " + seed);
                boolean isInterrupted = plans <= 3;
                layout = after(
                        layout,
                        new Plan(
                                plan.steps().stream()
                                        .filter(_ -> !isInterrupted || random.nextBoolean())
                                        .toList(),
                                0));
            }
        }
    }

    /** Prints the times that docs/development/scaling.md gives. Nothing here depends on them. */
    @Test
    @Tag("long")
    void fiftyBrokersWithAHundredThousandPartitions() {
        Random random = new Random(1);
        List<Topic> topics = IntStream.range(0, 1_000)
                .mapToObj(t -> scattered(random, t, 100, 3, 45))
                .toList();
        Layout scattered = new Layout(brokers(45, 5), topics);
        Layout even = after(scattered, timed("45 brokers, scattered", scattered));
        Layout grown = new Layout(brokers(50, 5), even.topics());
        Plan growth = timed("45 to 50 brokers", grown);
        Layout rest = after(grown, growth);

        assertEven(rest, "large");
        assertTrue(copies(growth) <= fewestCopies(grown) * 1.05, copies(growth) + " for " + fewestCopies(grown));
        assertEquals(Plan.EMPTY, timed("at rest", rest));
        assertEquals(
                0,
                timed("one of 50 lost", new Layout(with(rest.brokers(), 0, State.LOST), rest.topics()))
                        .unrepaired());
    }

    private static Plan timed(String what, Layout layout) {
        long began = System.nanoTime();
        Plan plan = Planner.balance(layout);
        System.out.printf(
                "%s: %d ms, %d copies, fewest %d%n",
                what, (System.nanoTime() - began) / 1_000_000, copies(plan), fewestCopies(layout));
        return plan;
    }

    private static List<Topic> topics(Random random, int onBrokers) {
        return IntStream.range(0, 1 + random.nextInt(6))
                .mapToObj(t -> scattered(random, t, 1 + random.nextInt(40), 1 + random.nextInt(3), onBrokers))
                .toList();
    }

    /** Brokers with equally sized disks, and this many gigabytes used. */
    private static List<Broker> disks(long size, long... used) {
        return brokers(
                used.length,
                b -> new Broker(id(b), Optional.empty(), State.UP, new Disk(size * GB, (size - used[b]) * GB, 0)));
    }

    private static Layout awkward(Random random) {
        int count = 4 + random.nextInt(8);
        List<Topic> topics = topics(random, 3 + random.nextInt(count - 2)).stream()
                .map(topic -> new Topic(
                        topic.id(),
                        topic.name(),
                        topic.partitions().stream()
                                .map(p -> new Partition(
                                        p.replicas(),
                                        p.bytes() << random.nextInt(4),
                                        random.nextInt(8) == 0 ? Freedom.REPAIR_ONLY : Freedom.FREE))
                                .toList()))
                .toList();
        List<Partition> all = allPartitions(new Layout(List.of(), topics));
        int racks = random.nextInt(5);
        return new Layout(
                brokers(count, b -> {
                    long used = all.stream()
                            .filter(p -> p.replicas().contains(id(b)))
                            .mapToLong(Partition::bytes)
                            .sum();
                    long free = GB + random.nextLong(GB << random.nextInt(9));
                    return new Broker(
                            id(b),
                            racks == 0 ? Optional.empty() : Optional.of("r" + random.nextInt(racks)),
                            b < 2 ? List.of(State.values()).get(random.nextInt(3)) : State.UP,
                            new Disk(used + free, free, GB / 4));
                }),
                topics);
    }

    private static void assertRules(Layout layout, Plan plan, String which) {
        Layout then = after(layout, plan);
        for (Plan.Step step : plan.steps()) {
            int topic = (int) step.topicId().getLeastSignificantBits();
            Partition before = layout.topics().get(topic).partitions().get(step.partition());
            Partition now = then.topics().get(topic).partitions().get(step.partition());
            String what = which + ", " + step;
            for (Broker broker : layout.brokers()) {
                boolean gives = step.from().contains(broker.id()) && !step.to().contains(broker.id());
                assertFalse(gives && broker.state() == State.AWAY, what);
                assertFalse(gives && broker.state() == State.UP && before.freedom() != Freedom.FREE, what);
                assertFalse(step.added().contains(broker.id()) && broker.state() != State.UP, what);
            }
            if (step.reason() != Reason.REPAIR) {
                assertEquals(Freedom.FREE, before.freedom(), what);
                assertTrue(racksOf(then, now) >= racksOf(layout, before), what);
            }
        }
        for (Broker broker : layout.brokers()) {
            List<Plan.Step> arriving = plan.steps().stream()
                    .filter(step -> step.added().contains(broker.id()))
                    .toList();
            long bytes = arriving.stream()
                    .mapToLong(step -> step.bytes() / step.added().size())
                    .sum();
            assertTrue(
                    arriving.isEmpty()
                            || fill(broker) + (double) bytes / broker.disk().total() <= 0.9001,
                    which);
        }
    }

    private static boolean changesLeader(Plan.Step step) {
        return !step.from().getFirst().equals(step.to().getFirst());
    }

    private static void assertEven(Layout layout, String which) {
        for (Topic topic : layout.topics()) {
            assertTrue(gap(replicas(layout, topic.partitions())) <= 1, () -> which + ", replicas of " + topic);
            assertTrue(gap(leaders(layout, topic.partitions())) <= 1, () -> which + ", leaders of " + topic);
        }
    }
}
