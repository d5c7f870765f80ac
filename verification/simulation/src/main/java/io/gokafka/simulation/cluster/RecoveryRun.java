package io.gokafka.simulation.cluster;

import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.broker.datadir.RecoveryFile;
import io.gokafka.broker.offline.Recovery;
import io.gokafka.broker.offline.StoppedBroker;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.kafka.Application;
import io.gokafka.simulation.runtime.Story;
import io.gokafka.simulation.world.Scheduler;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/**
 * One run of {@code storage recover}: two of three or four brokers are lost under load, the survivors are recovered,
 * the lost brokers return and are fenced, and empty brokers take their places. The clients stay connected. The brokers
 * are lost at a moment when the survivors have every committed entry, so no record may be lost. Must be loaded by a
 * {@link io.gokafka.simulation.loader.SimulationLoader}.
 *
 * <p>The rules of exactly-once must hold too. Survivors that are behind, and interrupted recoveries, are in
 * {@code RecoveryTest}, on real files.
 */
public final class RecoveryRun extends BrokersRun {
    private static final int LOST = 2;
    private static final Metadata OF_CLUSTER = new Metadata(List.of(), false, false);

    /** For the class loader. */
    public RecoveryRun() {}

    @Override
    Scenario scenario(Scheduler chance) {
        return Scenario.of(chance).withThreeReplicas(3 + chance.below(2));
    }

    @Override
    Plan plan(Cluster cluster) {
        Workload workload = new Workload(cluster);
        return new Plan(() -> script(cluster, workload), workload::committedTransactions);
    }

    private static void script(Cluster cluster, Workload workload) throws InterruptedException {
        Operator operator = new Operator(cluster);
        List<Machine> survivors =
                new ArrayList<>(cluster.machines().subList(0, cluster.scenario().brokers()));
        survivors.forEach(machine -> machine.duty(Machine.Duty.MEMBER));
        survivors.forEach(Machine::start);
        awaitReady(survivors);
        workload.start(operator);
        workload.applications().forEach(Application::beCareful);
        awaitService(workload);
        String clusterId = operator.ask(OF_CLUSTER).clusterId();

        List<Machine> lost = lose(cluster, survivors);
        recover(survivors);
        survivors.forEach(Machine::start);
        awaitReady(survivors);
        awaitService(workload);
        if (!operator.ask(OF_CLUSTER).clusterId().equals(clusterId)) {
            throw new Violation("clients are told another cluster id");
        }

        expectOldProofRefused(cluster, survivors.getFirst());
        expectFenced(lost.subList(0, 1 + cluster.chance().below(LOST)));
        for (Machine machine : lost) {
            machine.replaceDisk();
            if (cluster.chance().below(2) == 0) {
                machine.joinThrough(List.of()); // only the survivors' calls keep it from founding a cluster
            }
            operator.addBroker(machine);
        }
        awaitService(workload);
        workload.applications().forEach(Application::stop);
        await(() -> workload.applications().stream()
                .filter(each -> !each.hasEnded())
                .findFirst()
                .map(each -> each + " does not get its answers"));
        workload.check();
        await(() -> new Replicas(cluster).unevenGroup().map(group -> "replicas do not return: " + group));
    }

    /** Takes the lost brokers out of the list, and returns them. The survivors then lose their power too. */
    private static List<Machine> lose(Cluster cluster, List<Machine> survivors) throws InterruptedException {
        Thread.sleep(Duration.ofMillis(cluster.chance().between(0, 3_000)));
        await(() -> new Replicas(cluster).unevenGroup());
        List<Machine> lost = new ArrayList<>();
        while (lost.size() < LOST) {
            lost.add(survivors.remove(cluster.chance().below(survivors.size())));
            lost.getLast().duty(Machine.Duty.LOST);
            lost.getLast().crash();
        }
        Story.tell(() -> lost + " are lost");
        Thread.sleep(Duration.ofSeconds(1)); // what the survivors have received becomes durable
        survivors.forEach(Machine::crash);
        return lost;
    }

    private static void recover(List<Machine> survivors) {
        Map<Path, String> exports = new TreeMap<>();
        for (Machine machine : survivors.size() > 1 ? survivors : List.<Machine>of()) {
            try (StoppedBroker broker = StoppedBroker.toRead(machine.dataDirectory());
                    StorageInspection disk = new DiskInspection(machine.disk().open())) {
                exports.put(machine.dataDirectory(), Recovery.export(broker, disk));
            }
        }
        for (Machine machine : survivors) {
            try (StoppedBroker broker = StoppedBroker.toChange(machine.dataDirectory())) {
                Recovery recovery;
                try (StorageInspection disk = new DiskInspection(machine.disk().open())) {
                    recovery = Recovery.plan(broker, disk, exports);
                }
                recovery.apply(machine.disk()::open, LogConfig.DEFAULT, Instant.now());
            }
            machine.disk().crash();
            Story.tell(() -> machine + " is recovered");
        }
    }

    /** Lost brokers of earlier versions are not fenced, and send their requests with proofs of the old secret. */
    private static void expectOldProofRefused(Cluster cluster, Machine survivor) throws InterruptedException {
        try {
            new NativeCalls(cluster, Cluster.OPERATOR)
                    .broker(survivor.address(Machine.NATIVE_PORT))
                    .submit(OF_CLUSTER, new RequestContext("__broker", "broker", BrokerProof.of(new byte[32])))
                    .get();
            throw new Violation(survivor + " answers a lost broker");
        } catch (ExecutionException e) {
            if (!String.valueOf(e.getMessage()).contains("outdated secret")) {
                throw new Violation(survivor + " refuses a lost broker for another reason", e);
            }
        }
    }

    private static void expectFenced(List<Machine> returning) throws InterruptedException {
        returning.forEach(machine -> machine.duty(Machine.Duty.MEMBER));
        returning.forEach(Machine::expectRefusal);
        returning.forEach(Machine::start);
        await(() -> {
            if (returning.stream().anyMatch(RecoveryRun::isReady)) {
                throw new Violation("a lost broker serves clients");
            }
            return returning.stream()
                    .filter(machine -> machine.running().isPresent()
                            || RecoveryFile.FENCED.read(machine.dataDirectory()).isEmpty())
                    .findFirst()
                    .map(machine -> machine + " is not fenced");
        });
        returning.forEach(machine -> machine.duty(Machine.Duty.LOST));
    }

    private static boolean isReady(Machine machine) {
        return machine.running().filter(BrokerProcess::isReady).isPresent();
    }

    private static void awaitReady(List<Machine> machines) throws InterruptedException {
        await(() -> machines.stream()
                .filter(machine -> !isReady(machine))
                .findFirst()
                .map(machine -> machine + " does not get ready"));
    }

    private static void awaitService(Workload workload) throws InterruptedException {
        Supplier<Optional<String>> unserved = workload.unservedFromNow();
        await(() -> unserved.get().map(names -> "service does not return for " + names));
    }
}
