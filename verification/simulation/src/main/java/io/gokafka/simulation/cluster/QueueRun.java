package io.gokafka.simulation.cluster;

import io.gokafka.simulation.runtime.Story;
import io.gokafka.simulation.world.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * One short run of whole brokers with a share group. Faults follow each other closely, and aim at fetches and
 * acknowledgements. Must be loaded by a {@link io.gokafka.simulation.loader.SimulationLoader}.
 *
 * <p>The cluster has three or four brokers, two producers and four workers. The seed chooses the lock's duration, the
 * delivery limit and the retry backoff. Each {@link io.gokafka.kit.queue.QueueRule} must hold, and no worker may get an
 * error that Kafka's share consumer would throw from {@code poll}.
 *
 * <p>These runs rarely test the term fence of the stored state, because only a write that is under way for a whole
 * election meets the fence. {@code QueueFailoverTest} and {@code ShareStatesTest} force that order; the safety patch is
 * {@code Q1}.
 */
public final class QueueRun extends BrokersRun {
    private static final int FAULTS = 6;
    private static final Faults.Aim AIM = new Faults.Aim(
            List.of(ApiKeys.SHARE_FETCH, ApiKeys.SHARE_ACKNOWLEDGE, ApiKeys.SHARE_ACKNOWLEDGE), Duration.ofMillis(800));

    static final Map<String, String> SETTINGS = Map.of(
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
            "100ms");

    /** For the class loader. */
    public QueueRun() {}

    @Override
    Scenario scenario(Scheduler chance) {
        return Scenario.of(chance).with(chance.below(4) == 0 ? 4 : 3, SETTINGS);
    }

    @Override
    Plan plan(Cluster cluster) {
        QueueWorkload workload = new QueueWorkload(cluster);
        return new Plan(() -> script(cluster, workload), workload::accepted, () -> "\n" + workload);
    }

    private static void script(Cluster cluster, QueueWorkload workload) throws InterruptedException {
        Operator operator = new Operator(cluster);
        Thread founding = cluster.operator().start("founding", () -> {
            addBrokers(cluster, operator);
            workload.start(operator);
        });
        awaitEnd("the cluster does not form", founding);
        if (cluster.chance().below(4) > 0) { // else the faults meet the group's first use
            await(() -> workload.accepted() > 0 ? Optional.empty() : Optional.of("no record is accepted"));
        }

        Faults faults = new Faults(cluster, operator, AIM);
        faults.make(FAULTS);
        await(() -> faults.areOver() ? Optional.empty() : Optional.of("a fault does not end"));
        Story.tell(() -> "all faults are over");
        workload.finish(operator);
    }
}
