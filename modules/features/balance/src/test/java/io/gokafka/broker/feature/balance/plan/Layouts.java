package io.gokafka.broker.feature.balance.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.feature.balance.plan.Layout.Broker;
import io.gokafka.broker.feature.balance.plan.Layout.Disk;
import io.gokafka.broker.feature.balance.plan.Layout.Freedom;
import io.gokafka.broker.feature.balance.plan.Layout.Partition;
import io.gokafka.broker.feature.balance.plan.Layout.State;
import io.gokafka.broker.feature.balance.plan.Layout.Topic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Makes layouts for tests, carries plans out on them, and measures them. */
final class Layouts {
    static final long GB = 1L << 30;
    static final Disk EMPTY_DISK = new Disk(1_000_000 * GB, 1_000_000 * GB, 0);

    private Layouts() {}

    static BrokerId id(int number) {
        return new BrokerId("b" + number);
    }

    static List<BrokerId> ids(int... numbers) {
        return Arrays.stream(numbers).mapToObj(Layouts::id).toList();
    }

    /** Live brokers, assigned round-robin to this many racks; 0 for no racks. */
    static List<Broker> brokers(int count, int racks) {
        return brokers(
                count,
                b -> new Broker(
                        id(b), racks == 0 ? Optional.empty() : Optional.of("r" + b % racks), State.UP, EMPTY_DISK));
    }

    static List<Broker> brokers(int count, IntFunction<Broker> broker) {
        return IntStream.range(0, count).mapToObj(broker).toList();
    }

    static List<Broker> with(List<Broker> brokers, int number, State state) {
        List<Broker> changed = new ArrayList<>(brokers);
        Broker old = brokers.get(number);
        changed.set(number, new Broker(old.id(), old.rack(), state, old.disk()));
        return changed;
    }

    static Topic topic(int number, List<Partition> partitions) {
        return new Topic(new UUID(0, number), "t" + number, partitions);
    }

    static Partition partition(long bytes, int... replicas) {
        return new Partition(ids(replicas), bytes, Freedom.FREE);
    }

    /** Each partition is on any of the first brokers. */
    static Topic scattered(Random random, int number, int partitions, int factor, int brokers) {
        List<BrokerId> all = new ArrayList<>(ids(IntStream.range(0, brokers).toArray()));
        List<Partition> made = new ArrayList<>();
        for (int p = 0; p < partitions; p++) {
            Collections.shuffle(all, random);
            made.add(new Partition(List.copyOf(all.subList(0, factor)), random.nextLong(GB), Freedom.FREE));
        }
        return topic(number, made);
    }

    /** The layout after a plan. */
    static Layout after(Layout layout, Plan plan) {
        Map<UUID, List<Partition>> topics = new HashMap<>();
        layout.topics().forEach(topic -> topics.put(topic.id(), new ArrayList<>(topic.partitions())));
        Map<BrokerId, Long> grown = new HashMap<>();
        for (Plan.Step step : plan.steps()) {
            List<Partition> partitions = topics.getOrDefault(step.topicId(), List.of());
            Partition old = partitions.get(step.partition());
            assertEquals(old.replicas(), step.from());
            assertEquals(old.replicas().size(), step.to().stream().distinct().count(), step::toString);
            assertEquals(old.bytes() * step.added().size(), step.bytes());
            partitions.set(step.partition(), new Partition(step.to(), old.bytes(), old.freedom()));
            step.from().forEach(broker -> grown.merge(broker, -old.bytes(), Long::sum));
            step.to().forEach(broker -> grown.merge(broker, old.bytes(), Long::sum));
        }
        return new Layout(
                layout.brokers().stream()
                        .map(b -> new Broker(
                                b.id(),
                                b.rack(),
                                b.state(),
                                new Disk(
                                        b.disk().total(),
                                        b.disk().free() - grown.getOrDefault(b.id(), 0L),
                                        b.disk().reserve())))
                        .toList(),
                layout.topics().stream()
                        .map(t -> new Topic(t.id(), t.name(), topics.getOrDefault(t.id(), List.of())))
                        .toList());
    }

    /** For each broker that is up, how many replicas of some partitions it has. */
    static int[] replicas(Layout layout, List<Partition> partitions) {
        return counts(layout, partitions, Integer.MAX_VALUE);
    }

    static int[] leaders(Layout layout, List<Partition> partitions) {
        return counts(layout, partitions, 1);
    }

    private static int[] counts(Layout layout, List<Partition> partitions, int first) {
        Map<BrokerId, Integer> counts = new HashMap<>();
        partitions.forEach(p -> p.replicas().stream().limit(first).forEach(b -> counts.merge(b, 1, Integer::sum)));
        return layout.brokers().stream()
                .filter(broker -> broker.state() == State.UP)
                .mapToInt(broker -> counts.getOrDefault(broker.id(), 0))
                .toArray();
    }

    static List<Partition> allPartitions(Layout layout) {
        return layout.topics().stream().flatMap(t -> t.partitions().stream()).toList();
    }

    static int gap(int[] counts) {
        return Arrays.stream(counts).max().orElseThrow()
                - Arrays.stream(counts).min().orElseThrow();
    }

    static double fill(Broker broker) {
        return 1 - (double) broker.disk().free() / broker.disk().total();
    }

    static long racksOf(Layout layout, Partition partition) {
        return layout.brokers().stream()
                .filter(broker -> partition.replicas().contains(broker.id()))
                .map(broker -> broker.rack().orElse(broker.id().value()))
                .distinct()
                .count();
    }

    static long copies(Plan plan) {
        return plan.steps().stream().mapToLong(step -> step.added().size()).sum();
    }

    /** The fewest copies that can even out each topic. */
    static long fewestCopies(Layout layout) {
        long copies = 0;
        for (Topic topic : layout.topics()) {
            int[] counts = replicas(layout, topic.partitions());
            Arrays.sort(counts);
            int all = topic.partitions().stream()
                    .mapToInt(p -> p.replicas().size())
                    .sum();
            for (int i = 0; i < counts.length; i++) {
                int share = all / counts.length + (i >= counts.length - all % counts.length ? 1 : 0);
                copies += Math.max(0, share - counts[i]);
            }
        }
        return copies;
    }
}
