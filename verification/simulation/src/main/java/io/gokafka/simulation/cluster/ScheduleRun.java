package io.gokafka.simulation.cluster;

import io.gokafka.kit.schedule.ScheduleHistory;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.runtime.Story;
import io.gokafka.simulation.world.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One run of whole brokers with a schedule topic. Must be loaded by a
 * {@link io.gokafka.simulation.loader.SimulationLoader}.
 *
 * <p>The cluster has three or four brokers, and the topic has three partitions. Two producers schedule, move and cancel
 * keys, often within 60 ms of the due time. Some changes are in committed, aborted or abandoned transactions.
 * Compaction runs each second, with a {@code delete.retention.ms} of up to 3 s. {@link ScheduleHistory} has the rules.
 *
 * <p>A third of the runs have a small {@code schedule-max-waiting}, and kill a leader so that its successor's index
 * overflows. In half of the runs, one leader's clock is 3 s ahead or five minutes off; no other clock jumps. With a
 * clock that is ahead, the rules allow 500 ms, because brokers compare their clocks by messages.
 */
public final class ScheduleRun extends BrokersRun {
    private static final int FAULTS = 8;
    private static final String MAX_WAITING = "schedule-max-waiting";
    /** One partition of the backlog fits into a broker's index. Two partitions exceed the index's margin, too. */
    private static final int SMALL_INDEX = 450;

    private static final int BACKLOG = 1200;
    /** A broker with a wrong clock knows the other clocks only by messages, which take time. */
    private static final long CLOCK_ERROR_MILLIS = 500;

    /** For the class loader. */
    public ScheduleRun() {}

    @Override
    Scenario scenario(Scheduler chance) {
        boolean hasSmallIndex = chance.below(3) == 0;
        Map<String, String> settings = Map.of(
                "founding-wait",
                "0ms",
                "compaction-check-interval",
                "1s",
                MAX_WAITING,
                String.valueOf(hasSmallIndex ? SMALL_INDEX : 100_000));
        // Jumps of several clocks would change the cluster's time, and no delivery could be called early.
        return Scenario.of(chance)
                .with(hasSmallIndex ? 3 : 3 + chance.below(2), settings)
                .replacing(Fault.CLOCK_JUMP, Fault.CRASH);
    }

    @Override
    Plan plan(Cluster cluster) {
        ScheduleHistory history = new ScheduleHistory();
        return new Plan(
                () -> script(cluster, history), () -> history.deliveredValues().size());
    }

    private static void script(Cluster cluster, ScheduleHistory history) throws InterruptedException {
        Operator operator = new Operator(cluster);
        ScheduleWorkload workload = new ScheduleWorkload(cluster, operator, history);
        boolean hasSmallIndex =
                String.valueOf(SMALL_INDEX).equals(cluster.scenario().settings().get(MAX_WAITING));
        awaitEnd("the cluster does not form", cluster.operator().start("founding", () -> {
            addBrokers(cluster, operator);
            workload.start(hasSmallIndex ? BACKLOG : 0);
        }));
        await(() -> workload.leaderOf(0).isPresent() ? Optional.empty() : Optional.of("no leader is elected"));
        Machine leader = workload.leaderOf(0).orElseThrow();
        if (hasSmallIndex) {
            overflowSuccessor(leader, workload);
        }
        long clockOffset = cluster.any(List.of(0, 0, 0, 3_000, 300_000, -300_000));
        Story.tell(() -> "the clock of " + leader + " is " + clockOffset + " ms ahead");
        leader.setClock(clockOffset);

        Faults faults = new Faults(cluster, operator);
        faults.make(FAULTS);
        faults.awaitEnd();
        Story.tell(() -> "all faults are over");
        workload.finish();
        List<String> violations = history.violations(clockOffset > 0 ? CLOCK_ERROR_MILLIS : 0);
        if (!violations.isEmpty()) {
            throw new Violation(violations.getFirst());
        }
    }

    /** Gives up after some seconds, because unevenly placed leaders have refused a part of the backlog. */
    private static void overflowSuccessor(Machine leader, ScheduleWorkload workload) throws InterruptedException {
        leader.crash();
        for (int look = 0; look < 10; look++) {
            Thread.sleep(Duration.ofMillis(500));
            if (workload.overflows()) {
                Story.tell(() -> "an index overflows");
                break;
            }
        }
        leader.start();
    }
}
