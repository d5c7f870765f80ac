package io.gokafka.simulation.cluster;

import io.gokafka.simulation.world.Scheduler;
import java.util.Map;

/** One run of whole brokers with a {@link FullPrefix}. Must be loaded by a {@link io.gokafka.simulation.loader.SimulationLoader}. */
public final class LimitsRun extends BrokersRun {
    private static final int FAULTS = 8;

    /** For the class loader. */
    public LimitsRun() {}

    @Override
    Scenario scenario(Scheduler chance) {
        return Scenario.of(chance).with(3 + chance.below(2), Map.of("founding-wait", "0ms"));
    }

    @Override
    BrokersRun.Plan plan(Cluster cluster) {
        Operator operator = new Operator(cluster);
        FullPrefix prefix = new FullPrefix(cluster, operator);
        return new BrokersRun.Plan(() -> script(cluster, operator, prefix), prefix::refusals);
    }

    private static void script(Cluster cluster, Operator operator, FullPrefix prefix) throws InterruptedException {
        awaitEnd(
                "the cluster does not form", cluster.operator().start("founding", () -> addBrokers(cluster, operator)));
        Thread asking = prefix.begin();
        Faults faults = new Faults(cluster, operator);
        faults.make(FAULTS);
        faults.awaitEnd();
        prefix.end(asking);
    }
}
