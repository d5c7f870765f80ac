package io.gokafka.simulation.cluster;

import io.gokafka.simulation.kafka.Application;
import io.gokafka.simulation.world.Scheduler;
import java.util.List;
import java.util.Map;

/**
 * Asks for backups all the time under the faults of the whole-broker simulation. The store is slow, loses answers and
 * flips bits. Every listed backup must verify. Then up to three backups are restored, the first of them under faults.
 * Each transaction must be whole or absent, and each input below the restored offset must have its result
 * ({@code check/RestoredCluster}). A restore must not reuse an offset ({@link StandaloneConsumer}).
 *
 * <p>On real brokers, {@code BackupIT} moves money between accounts, and {@code StreamsBackupIT} goes on with a Streams
 * application.
 *
 * <p>Must be loaded by a {@link io.gokafka.simulation.loader.SimulationLoader}.
 */
public final class BackupRun extends BrokersRun {
    private static final int RESTORES = 3;

    /** For the class loader. */
    public BackupRun() {}

    @Override
    Scenario scenario(Scheduler chance) {
        Scenario drawn = Scenario.of(chance);
        return drawn.with(
                drawn.brokers(),
                Map.of(
                        "object-store",
                        SimulatedPlugins.NAME + "://bucket",
                        "backup-retention",
                        chance.below(4) == 0 ? "5s" : "14d",
                        "auto-create-topics",
                        "false"));
    }

    @Override
    Plan plan(Cluster cluster) {
        Operator operator = new Operator(cluster);
        Workload workload = new Workload(cluster);
        Backups backups = new Backups(cluster, operator, workload);
        return new Plan(() -> script(cluster, operator, workload, backups), backups::restored);
    }

    private static void script(Cluster cluster, Operator operator, Workload workload, Backups backups)
            throws InterruptedException {
        awaitEnd("the cluster does not form", cluster.operator().start("founding", () -> {
            addBrokers(cluster, operator);
            workload.start(operator);
            backups.prepare();
        }));
        cluster.bucket().faultsPerMille(cluster.any(List.of(0, 0, 5, 20)));
        Thread asking = backups.begin();
        Faults faults = new Faults(cluster, operator);
        faults.make(6);
        faults.awaitEnd();
        cluster.bucket().faultsPerMille(0);
        backups.end(asking);
        workload.applications().forEach(Application::beCareful);
        backups.backUp();
        workload.stop();
        workload.check();
        backups.backUp();
        backups.restoreSome(RESTORES, faults);
        if (cluster.chance().below(2) == 0) {
            backups.replaceWithLostObjects(faults);
        }
        backups.checkNoSecondCopy();
    }
}
