package io.gokafka.simulation.cluster;

import io.gokafka.simulation.Runs;
import io.gokafka.simulation.Simulation;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.runtime.EventLoop;
import io.gokafka.simulation.runtime.SimulatedProcess;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * One short run of whole brokers with a share group. Faults follow each other closely, and aim at fetches and acknowledgements. Must be loaded by
 * a {@link io.gokafka.simulation.loader.SimulationLoader}.
 */
public final class QueueRun implements Runs {
    private static final int FAULTS = 6;
    private static final Faults.Aim AIM = new Faults.Aim(
            List.of(ApiKeys.SHARE_FETCH, ApiKeys.SHARE_ACKNOWLEDGE, ApiKeys.SHARE_ACKNOWLEDGE), Duration.ofMillis(800));

    private Supplier<String> story = () -> "";

    /** For the class loader. */
    public QueueRun() {}

    @Override
    public Simulation.Result run(long seed) {
        EventLoop loop = EventLoop.begin(seed);
        story = loop.story()::toString;
        Scenario scenario = Scenario.of(loop.scheduler())
                .with(
                        loop.scheduler().below(4) == 0 ? 4 : 3,
                        Map.of(
                                "founding-wait",
                                "0ms",
                                "share-topic-partitions",
                                "1",
                                "offsets-topic-partitions",
                                "1",
                                "transactions-topic-partitions",
                                "1",
                                "group-share-session-timeout",
                                "3s",
                                "group-share-heartbeat-interval",
                                "500ms",
                                "group-share-min-record-lock-duration",
                                "100ms"));
        Cluster cluster = new Cluster(scenario, ClusterRun.newFolder(), new SimulatedProcess(loop, "operator"));
        QueueWorkload workload = new QueueWorkload(cluster);
        try {
            loop.run(cluster.operator(), () -> script(cluster, workload));
        } catch (Violation | RuntimeException e) {
            throw new Violation("seed " + seed + ": " + e.getMessage() + '\n' + scenario + '\n' + workload, e);
        } finally {
            cluster.machines().forEach(Machine::crash);
            ClusterRun.delete(cluster.folder());
        }
        return new Simulation.Result(
                loop.scheduler().trace().hash(), loop.scheduler().trace().count(), workload.accepted());
    }

    @Override
    public String trace() {
        return story.get();
    }

    private static void script(Cluster cluster, QueueWorkload workload) throws InterruptedException {
        Operator operator = new Operator(cluster);
        Thread founding = cluster.operator().start("founding", () -> {
            for (Machine machine :
                    cluster.machines().subList(0, cluster.scenario().brokers())) {
                operator.addBroker(machine);
            }
            workload.start(operator);
        });
        ClusterRun.await(() -> founding.isAlive() ? Optional.of("the cluster does not form") : Optional.empty());
        if (cluster.chance().below(4) > 0) { // else the faults meet the group's first use
            ClusterRun.await(() -> workload.accepted() > 0 ? Optional.empty() : Optional.of("no record is accepted"));
        }

        Faults faults = new Faults(cluster, operator, AIM);
        faults.make(FAULTS);
        ClusterRun.await(() -> faults.areOver() ? Optional.empty() : Optional.of("a fault does not end"));
        Story.tell(() -> "all faults are over");
        workload.finish(operator);
    }
}
