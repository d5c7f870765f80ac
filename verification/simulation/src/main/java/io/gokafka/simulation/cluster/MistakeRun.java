package io.gokafka.simulation.cluster;

import io.gokafka.simulation.check.ClientHistory;
import io.gokafka.simulation.check.ExactlyOnce;
import io.gokafka.simulation.check.Stored;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.kafka.IdempotentWriter;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One run of whole brokers with {@link Mistakes}. An operator starts a clone, restores a snapshot, starts one or two
 * brokers without their volumes, or swaps two volumes; or a leader's disk stalls. Each run has two of these. Some runs
 * end with a snapshot that only a stopped broker can recognise. Each acknowledged record must be served, or be on a
 * disk that {@code status} names.
 *
 * <p>Must be loaded by a {@link io.gokafka.simulation.loader.SimulationLoader}.
 */
public final class MistakeRun extends FoundingRun {
    /** For the class loader. */
    public MistakeRun() {}

    @Override
    long script(Cluster cluster, IdempotentWriter writer, ClientHistory history) throws InterruptedException {
        List<Machine> machines =
                cluster.machines().subList(0, cluster.scenario().brokers());
        for (Machine machine : machines) {
            machine.joinThrough(machines);
            machine.duty(Machine.Duty.MEMBER);
            machine.start();
        }
        await(() -> machines.stream().allMatch(LostDisks::isReady)
                ? Optional.empty()
                : Optional.of("the cluster does not form"));
        new Operator(cluster).createTopic(EVENTS.topic(), 1, Map.of("retention.ms", "-1"));
        Mistakes mistakes = new Mistakes(cluster, EVENTS.topic(), () -> {
            Thread writing = cluster.operator().start("writing", () -> {
                while (!writer.step()) {
                    Story.tell(() -> "writes again");
                }
            });
            if (!writing.join(Duration.ofMinutes(3))) {
                throw new Violation("the partition takes no records");
            }
        });
        mistakes.makeOne();
        mistakes.makeOne();
        List<Stored> records = readAll(cluster);
        ExactlyOnce.check(history, Map.of(EVENTS, records), Map.of());
        if (machines.size() == 3 && cluster.chance().below(3) == 0) {
            mistakes.restoreWhileWitnessIsDown();
        }
        return records.size();
    }
}
