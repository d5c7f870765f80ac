package io.gokafka.simulation.cluster;

import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Checks read-your-writes for metadata: when an admin change has succeeded, every healthy broker shows it. */
final class AdminChanges {
    private static final String TOPIC = "settings";
    private static final String SETTING = "retention.bytes";
    /** A broker that has not caught up after this long counts as slow, and the promise does not cover it. */
    private static final Duration SLOW = Duration.ofSeconds(2);

    private static final Duration PAUSE = Duration.ofMillis(700);

    private final Cluster cluster;
    private final Operator operator;
    private long value = 1_000_000;

    AdminChanges(Cluster cluster) {
        this.cluster = cluster;
        this.operator = new Operator(cluster);
    }

    /** Creates, grows and deletes a topic, each through any broker. For a cluster without a fault. */
    void checkTopics() throws InterruptedException {
        List<Machine> all = cluster.machines(Machine.Duty.MEMBER);
        Metadata listing = new Metadata(List.of("passing"), false, false);
        check(all, new CreateTopic("passing", 3, 3, Map.of(), false), listing, seen -> ledPartitions(seen) == 3);
        check(all, new CreatePartitions("passing", 5, List.of(), false), listing, seen -> ledPartitions(seen) == 5);
        check(all, new DeleteTopic("passing"), listing, seen -> seen.topics().isEmpty());
        operator.createTopic(TOPIC, 1, Map.of());
    }

    /** Keeps changing a setting while a condition holds. Changes may fail during a fault. */
    void checkSettings(List<Machine> healthy, BooleanSupplier goesOn) throws InterruptedException {
        while (goesOn.getAsBoolean()) {
            Optional<String> wanted = Optional.of(Long.toString(++value));
            var change = new AlterTopicConfig.Change(SETTING, AlterTopicConfig.Operation.SET, wanted);
            try {
                check(
                        healthy,
                        new AlterTopicConfig(TOPIC, List.of(change), false, false),
                        new DescribeConfig(new DescribeConfig.Resource.Topic(TOPIC)),
                        seen -> seen.entries().stream()
                                .anyMatch(entry -> entry.name().equals(SETTING)
                                        && entry.value().equals(wanted)));
            } catch (RequestException e) {
                Story.tell(() -> "no change: " + e.getMessage());
            }
            Thread.sleep(PAUSE);
        }
    }

    private <R extends Response> void check(
            List<Machine> healthy, Request<?> change, Request<R> read, Predicate<R> showsChange)
            throws InterruptedException {
        long start = System.nanoTime();
        var _ = operator.ask(cluster.any(healthy), change);
        if (System.nanoTime() - start >= SLOW.toNanos()) {
            return;
        }
        // The reads skip the network, which would give a late broker time to catch up.
        List<Thread> readers = new ArrayList<>();
        for (Machine machine : healthy) {
            BrokerProcess broker = machine.running().orElseThrow();
            readers.add(broker.process().start("read-your-writes", () -> {
                R seen = broker.nativePort
                        .orElseThrow()
                        .submit(read, RequestContext.LOCAL)
                        .join();
                if (!showsChange.test(seen)) {
                    throw new Violation(change + " has succeeded, but " + machine + " responds with " + seen);
                }
            }));
        }
        for (Thread reader : readers) {
            reader.join();
        }
    }

    private static long ledPartitions(Metadata.Result seen) {
        return seen.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.leader().isPresent())
                .count();
    }
}
