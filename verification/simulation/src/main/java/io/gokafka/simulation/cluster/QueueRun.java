package io.gokafka.simulation.cluster;

import io.gokafka.simulation.QueueMode;
import io.gokafka.simulation.cluster.QueueWorkload.Workers;
import io.gokafka.simulation.runtime.Story;
import io.gokafka.simulation.world.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * One short run of whole brokers with a share group. Faults follow each other closely, and aim at fetches and
 * acknowledgements. Must be loaded by a {@link io.gokafka.simulation.loader.SimulationLoader}.
 *
 * <p>The cluster has three or four brokers, two producers and up to six workers. The seed chooses whether the workers
 * use Kafka's protocol, receipts or both, as well as the lock's duration, the delivery limit and the retry backoff. Each
 * {@link io.gokafka.kit.queue.QueueRule} must hold. No worker may get an error that Kafka's share consumer would throw
 * from {@code poll}, and a sessionless request may fail only with a retriable error.
 *
 * <p>{@link QueueMode} chooses an ordered queue. Killed, frozen, cut off and restarted brokers are then among the faults
 * of each seed. In a quarter of the seeds of {@code ORDERED}, compaction removes jobs.
 *
 * <p>These runs rarely test the term fence of the stored state, because only a write that is under way for a whole
 * election meets the fence. {@code QueueFailoverTest} and {@code ShareStatesTest} force that order; the safety patch is
 * {@code Q1}.
 */
public final class QueueRun extends BrokersRun {
    private static final int FAULTS = 6;
    private static final int LARGE_JOBS = 100_000;
    private static final int JOBS_BETWEEN_FAULTS = 10_000;
    private static final List<Fault> LEADER_CHANGES = List.of(Fault.CRASH, Fault.PAUSE, Fault.ISOLATE, Fault.RESTART);
    private static final Workers MIXED = new Workers(3, 3);
    private static final List<Workers> MIXES = List.of(MIXED, MIXED, MIXED, new Workers(4, 0), new Workers(0, 4));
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

    private final QueueMode mode;

    /** For the class loader. */
    public QueueRun(QueueMode mode) {
        this.mode = mode;
    }

    @Override
    Scenario scenario(Scheduler chance) {
        Scenario drawn = Scenario.of(chance).with(chance.below(4) == 0 ? 4 : 3, SETTINGS);
        return switch (mode) {
            case UNORDERED -> drawn;
            case ORDERED ->
                drawn.withFaults(
                        Stream.concat(drawn.faults().stream(), LEADER_CHANGES.stream())
                                .toList(),
                        drawn.isCompacted());
            case LARGE, CONTROL -> drawn.withFaults(LEADER_CHANGES, false);
        };
    }

    @Override
    Plan plan(Cluster cluster) {
        QueueWorkload workload = new QueueWorkload(
                cluster, mode, mode == QueueMode.UNORDERED || mode == QueueMode.ORDERED ? cluster.any(MIXES) : MIXED);
        return new Plan(() -> script(cluster, workload), workload::accepted, () -> "\n" + workload);
    }

    private void script(Cluster cluster, QueueWorkload workload) throws InterruptedException {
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
        makeFaults(faults);
        if (mode == QueueMode.LARGE) {
            for (int jobs = JOBS_BETWEEN_FAULTS; jobs <= LARGE_JOBS; jobs += JOBS_BETWEEN_FAULTS) {
                workload.workUntil(jobs, LARGE_JOBS + JOBS_BETWEEN_FAULTS); // some jobs die
                makeFaults(faults);
            }
        }
        Story.tell(() -> "all faults are over");
        workload.finish(operator);
    }

    private static void makeFaults(Faults faults) throws InterruptedException {
        faults.make(FAULTS);
        await(() -> faults.areOver() ? Optional.empty() : Optional.of("a fault does not end"));
    }
}
