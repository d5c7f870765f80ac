package io.gokafka.simulation.cluster;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.feature.balance.plan.Plan;
import io.gokafka.simulation.QueueMode;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.kafka.Application;
import io.gokafka.simulation.runtime.Contention;
import io.gokafka.simulation.runtime.SimulatedProcess;
import io.gokafka.simulation.runtime.Story;
import io.gokafka.simulation.world.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Makes one lasting fault in a cluster of three or five brokers: a silent host, a broken link, three freezes, or syncs
 * of 2 s. A cut goes in one direction or in both. Producers, transactions, consumers and queue workers must be served
 * during the fault. The bound is 9 s for a cut and 5 s otherwise, and includes the clients' own pauses and timeouts. No
 * stale leader may remain. A sick broker must lose its leadership, and a recovered disk must get its leadership back.
 * The survivors of a silent host must share its leaders evenly, and {@link AdminChanges} must be visible throughout.
 * The fault leaves each partition its majority.
 *
 * <p>Must be loaded by a {@link io.gokafka.simulation.loader.SimulationLoader}.
 */
public final class DowntimeRun extends BrokersRun {
    private static final Duration LENGTH = Duration.ofSeconds(20);
    private static final Duration SETTLING = Duration.ofSeconds(8);
    private static final Duration FREEZE = Duration.ofSeconds(5);

    /** The bound without a fault. A simulated client waits a second for the metadata of a frozen broker. */
    private static final Duration CALM_BOUND = Duration.ofSeconds(5);

    /** The bound for a cut. A simulated client gives a request up after three seconds. */
    private static final Duration CUT_BOUND = Duration.ofSeconds(9);

    /** For the class loader. */
    public DowntimeRun() {}

    @Override
    Scenario scenario(Scheduler chance) {
        Scenario drawn = Scenario.of(chance).withThreeReplicas(chance.below(3) == 0 ? 5 : 3);
        return new Scenario(
                        drawn.brokers(),
                        3,
                        List.of(),
                        Contention.NONE,
                        drawn.isClassicGroup(),
                        false,
                        Duration.ofMinutes(1),
                        drawn.settings())
                .with(drawn.brokers(), QueueRun.SETTINGS)
                .with(drawn.brokers(), Map.of("repair-after", "30m", "balance-delay", "30m"));
    }

    @Override
    Plan plan(Cluster cluster) {
        Operator operator = new Operator(cluster);
        if (cluster.chance().below(3) == 0) {
            QueueWorkload queues = new QueueWorkload(cluster, QueueMode.UNORDERED, new QueueWorkload.Workers(4, 0));
            return new Plan(
                    () -> {
                        script(cluster, operator, () -> queues.start(operator), queues.services());
                        queues.finish(operator);
                    },
                    queues::accepted);
        }
        Workload workload = new Workload(cluster);
        return new Plan(
                () -> {
                    script(cluster, operator, () -> workload.start(operator), workload.services());
                    workload.stop();
                    workload.check();
                },
                workload::committedTransactions);
    }

    private static void script(
            Cluster cluster, Operator operator, SimulatedProcess.Task startClients, List<List<Application>> services)
            throws InterruptedException {
        services.forEach(service -> service.forEach(Application::beCareful));
        awaitEnd("the cluster does not form", cluster.operator().start("founding", () -> {
            addBrokers(cluster, operator);
            startClients.run();
        }));
        ClientWaits waits = new ClientWaits(services);
        await(() -> waits.areAllServed() ? Optional.empty() : Optional.of("a client is never served"));
        AdminChanges changes = new AdminChanges(cluster);
        changes.checkTopics();
        Thread.sleep(SETTLING);
        List<Machine> others = new ArrayList<>(cluster.machines(Machine.Duty.MEMBER));
        Machine victim = others.remove(cluster.chance().below(others.size()));
        Story.tell(() -> "FAULT at " + victim);
        Faults faults = new Faults(cluster, operator);
        int fault = cluster.chance().below(6);
        Optional<Machine> otherEnd =
                fault > 2 ? Optional.of(others.remove(cluster.chance().below(others.size()))) : Optional.empty();
        AtomicBoolean lasts = new AtomicBoolean(true);
        Thread admin = cluster.operator().start("admin", () -> changes.checkSettings(others, lasts::get));
        switch (fault) {
            case 0 -> {
                Runnable end = faults.isolate(List.of(victim), cluster.chance().below(2) == 0);
                outlast("a silent host", cluster, waits);
                checkEvenLeaders(cluster, others);
                end.run();
            }
            case 1 -> freezeRepeatedly(cluster, victim, waits);
            case 2 -> slowDisk(cluster, victim, waits);
            default -> brokenLink(faults, victim, otherEnd.orElseThrow(), cluster, waits);
        }
        waits.watch("the time after the fault", SETTLING, CALM_BOUND);
        lasts.set(false);
        awaitEnd("an admin change does not end", admin);
    }

    /** With more brokers, the placement of the replicas limits who can take over. The metadata's leader counts too, hence the margin. */
    private static void checkEvenLeaders(Cluster cluster, List<Machine> survivors) {
        List<Integer> counts = survivors.stream()
                .map(each -> new Replicas(cluster).ledBy(each.id()).size())
                .toList();
        if (counts.size() == 2 && Math.abs(counts.getFirst() - counts.getLast()) > 2) {
            throw new Violation("the survivors " + survivors + " lead " + counts + " groups");
        }
    }

    private static void outlast(String fault, Cluster cluster, ClientWaits waits) throws InterruptedException {
        waits.watch(fault, LENGTH, CUT_BOUND);
        new Replicas(cluster).ledTwice().ifPresent(group -> {
            throw new Violation(group + " has a stale leader during " + fault);
        });
    }

    private static void brokenLink(Faults faults, Machine one, Machine other, Cluster cluster, ClientWaits waits)
            throws InterruptedException {
        Runnable end = faults.breakLink(one, other);
        outlast("a broken link", cluster, waits);
        List<BrokerId> ends = List.of(one.id(), other.id());
        for (Machine asked : List.of(one, other)) {
            for (Metadata.Topic topic : new Operator(cluster)
                    .ask(asked, new Metadata(List.of(), true, false))
                    .topics()) {
                for (Metadata.Partition partition : topic.partitions()) {
                    if (partition
                            .leader()
                            .filter(leader -> !ends.contains(leader)
                                    || !partition.available().containsAll(ends))
                            .isEmpty()) {
                        throw new Violation(
                                asked + " names no leader, or an in-sync replica behind the broken link: " + partition);
                    }
                }
            }
        }
        end.run();
    }

    private static void freezeRepeatedly(Cluster cluster, Machine victim, ClientWaits waits)
            throws InterruptedException {
        for (int i = 0; i < 2; i++) {
            Runnable end = Faults.pause(List.of(victim));
            Thread.sleep(FREEZE);
            end.run();
            waits.watch("the time after a freeze", FREEZE.multipliedBy(3), CUT_BOUND);
        }
        checkLeadsNothing(cluster, victim, "two freezes");
        Runnable end = Faults.pause(List.of(victim));
        waits.watch("the third freeze", SETTLING, CALM_BOUND);
        end.run();
    }

    private static void slowDisk(Cluster cluster, Machine victim, ClientWaits waits) throws InterruptedException {
        List<LogId> led = new Replicas(cluster).ledBy(victim.id());
        victim.disk().delaySyncs(Duration.ofSeconds(2));
        waits.watch("slow syncs", LENGTH, CALM_BOUND);
        checkLeadsNothing(cluster, victim, "slow syncs");
        victim.disk().delaySyncs(Duration.ZERO);
        await(() -> new Replicas(cluster).ledBy(victim.id()).containsAll(led)
                ? Optional.empty()
                : Optional.of(victim + " does not get its leaderships back"));
    }

    private static void checkLeadsNothing(Cluster cluster, Machine victim, String fault) {
        List<LogId> led = new Replicas(cluster).ledBy(victim.id());
        if (!led.isEmpty()) {
            throw new Violation(victim + " still leads " + led + " after " + fault);
        }
    }
}
