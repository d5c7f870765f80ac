package io.gokafka.simulation.cluster;

import io.gokafka.api.TopicPartition;
import io.gokafka.simulation.check.ClientHistory;
import io.gokafka.simulation.check.ExactlyOnce;
import io.gokafka.simulation.check.Stored;
import io.gokafka.simulation.kafka.Fetcher;
import io.gokafka.simulation.kafka.IdempotentWriter;
import io.gokafka.simulation.kafka.Library;
import io.gokafka.simulation.runtime.Story;
import io.gokafka.simulation.world.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One run of first starts and lost disks, in which no operator gives a command.
 *
 * <p>Three or five empty brokers start in any order, with one {@code join-addr} list or through a first broker.
 * Meanwhile they crash, pause, are cut off, and one may lose its disk. Then two disks are lost in a row, in these ways:
 *
 * <ul>
 *   <li>The broker returns with an empty disk, while another broker crashes.
 *   <li>The old disk comes back later, and meets only a broker that lacks the latest records.
 *   <li>A second process with the same name starts on another machine, first beside the member and then while the
 *       member is cut off.
 * </ul>
 *
 * <p>At the end all disks but one are lost, while the survivor is down or cut off. A run fails when two disks belong to
 * different clusters, when an acknowledged record is lost, when a broker changes its number, or when a broker that
 * should be refused goes on.
 *
 * <p>Must be loaded by a {@link io.gokafka.simulation.loader.SimulationLoader}.
 */
public sealed class FoundingRun extends BrokersRun permits MistakeRun {
    static final TopicPartition EVENTS = new TopicPartition("events", 0);
    private static final int LOSSES = 2;

    /** For the class loader. */
    public FoundingRun() {}

    @Override
    Scenario scenario(Scheduler chance) {
        return Scenario.of(chance).withThreeReplicas(chance.below(3) == 0 ? 5 : 3);
    }

    @Override
    Plan plan(Cluster cluster) {
        cluster.onConsensusStart(new OneCluster(cluster)::check);
        ClientHistory history = new ClientHistory();
        IdempotentWriter writer =
                new IdempotentWriter("writer", Library.JAVA, cluster.newClientNode(), history, EVENTS);
        long[] written = {0};
        return new Plan(() -> written[0] = script(cluster, writer, history), () -> written[0]);
    }

    /** Returns how many records the cluster has at the end. */
    long script(Cluster cluster, IdempotentWriter writer, ClientHistory history) throws InterruptedException {
        boolean hasOneList = cluster.chance().below(4) > 0;
        new FirstStarts(cluster).make(hasOneList);
        new Operator(cluster).createTopic(EVENTS.topic(), 1, Map.of("retention.ms", "-1"));
        LostDisks disks = new LostDisks(cluster, hasOneList, () -> {
            while (!writer.step()) {
                Story.tell(() -> "writes again");
            }
        });
        for (int i = 0; i < LOSSES; i++) {
            disks.loseOne();
        }
        List<Stored> records = readAll(cluster);
        ExactlyOnce.check(history, Map.of(EVENTS, records), Map.of());
        if (hasOneList) {
            disks.loseAllButOne();
        }
        return records.size();
    }

    static List<Stored> readAll(Cluster cluster) throws InterruptedException {
        Fetcher fetcher = new Fetcher(Library.JAVA, cluster.newClientNode());
        List<Stored> records = new ArrayList<>();
        long[] next = {0};
        await(() -> {
            long deadline = System.nanoTime() + Duration.ofSeconds(10).toNanos();
            Optional<Fetcher.Page> page = fetcher.fetch(EVENTS, next[0], deadline);
            page.ifPresent(read -> {
                records.addAll(read.records());
                next[0] = read.next();
            });
            return page.filter(read -> read.next() >= read.highWatermark()).isPresent()
                    ? Optional.empty()
                    : Optional.of("the records cannot be read");
        });
        return records;
    }
}
