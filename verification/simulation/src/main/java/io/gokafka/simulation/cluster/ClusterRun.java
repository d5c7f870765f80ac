package io.gokafka.simulation.cluster;

import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.RequestException;
import io.gokafka.simulation.kafka.Application;
import io.gokafka.simulation.runtime.Story;
import io.gokafka.simulation.world.Scheduler;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One run of whole brokers: the cluster forms, faults come and go under load, service must return, and the logs must agree with what the
 * clients were told. Must be loaded by a {@link io.gokafka.simulation.loader.SimulationLoader}.
 */
public final class ClusterRun extends BrokersRun {
    private static final int FAULTS = 10;

    /** For the class loader. */
    public ClusterRun() {}

    @Override
    Scenario scenario(Scheduler chance) {
        return Scenario.of(chance);
    }

    @Override
    Plan plan(Cluster cluster) {
        Workload workload = new Workload(cluster);
        return new Plan(() -> script(cluster, workload), workload::committedTransactions);
    }

    private static void script(Cluster cluster, Workload workload) throws InterruptedException {
        Operator operator = new Operator(cluster);
        Thread founding = cluster.operator().start("founding", () -> {
            addBrokers(cluster, operator);
            workload.start(operator);
        });
        awaitEnd("the cluster does not form", founding);

        Faults faults = new Faults(cluster, operator);
        faults.make(FAULTS);
        await(() -> faults.areOver()
                ? Optional.empty()
                : Optional.of("a broker does not stop, join, leave, drain or get repaired"));

        Story.tell(() -> "all faults are over");
        workload.applications().forEach(Application::beCareful);
        Supplier<Optional<String>> unserved = workload.unservedFromNow();
        await(() -> unserved.get().map(names -> "service does not return for " + names));
        workload.stop();
        BalanceChecks balance = new BalanceChecks(cluster, operator);
        await(balance::pins);
        await(balance::unrest);
        workload.check();
        awaitEqualReplicas(cluster);

        if (cluster.chance().below(8) == 0) {
            expireEverything(operator, workload);
        }
    }

    /** Brokers forget idle clients in the end. A forgotten idempotent producer can go on. */
    private static void expireEverything(Operator operator, Workload workload) throws InterruptedException {
        Story.tell(() -> "all clients are idle for days");
        Faults.idle(Scenario.LONGEST_RETENTION.multipliedBy(2));
        await(() -> leftOver(operator));
        workload.writeAgain();
    }

    private static Optional<String> leftOver(Operator operator) throws InterruptedException {
        try {
            return Stream.concat(
                            operator.ask(new ListTransactions()).transactions().stream(),
                            operator.ask(new ListGroups()).groups().stream())
                    .findFirst()
                    .map(left -> left + " does not expire");
        } catch (RequestException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
