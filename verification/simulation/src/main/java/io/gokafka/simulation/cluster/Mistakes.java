package io.gokafka.simulation.cluster;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.Storage;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.runtime.SimulatedProcess;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What operators do wrong with disks, and the way back that the brokers' messages name. The victims are the voters of one partition. */
final class Mistakes {
    /** By then each broker has stored a later state of each other broker's disk. */
    private static final Duration WITNESSED = Duration.ofSeconds(6);

    private static final Duration FAILOVER = Duration.ofSeconds(10);

    private final Cluster cluster;
    private final String topic;
    private final SimulatedProcess.Task write;

    /** @param write returns when the partition has acknowledged some records */
    Mistakes(Cluster cluster, String topic, SimulatedProcess.Task write) {
        this.cluster = cluster;
        this.topic = topic;
        this.write = write;
    }

    /** Returns when the partition takes records again. */
    void makeOne() throws InterruptedException {
        List<Machine> voters = voters();
        Machine leader = voters.getFirst();
        Collections.rotate(voters, cluster.chance().below(voters.size()));
        switch (cluster.chance().below(6)) {
            case 0 -> startClone(voters.getFirst());
            case 1 -> restoreSnapshot(voters.get(0), voters.get(1), voters.get(2));
            case 2 -> forgetVolume(voters.getFirst());
            case 3 -> forgetVolumes(voters.subList(0, 2));
            case 4 -> swapVolumes(voters.get(0), voters.get(1));
            default -> stall(leader);
        }
        write.run();
    }

    /** The leader first, once all replicas are whole. */
    private List<Machine> voters() throws InterruptedException {
        write.run();
        new LostDisks(cluster, true, write).awaitWhole();
        List<Machine> voters = new ArrayList<>();
        for (BrokerId id : new Replicas(cluster).leaderFirst(topic)) {
            cluster.machines(Machine.Duty.MEMBER).stream()
                    .filter(machine -> machine.id().equals(id))
                    .forEach(voters::add);
        }
        return voters;
    }

    private void startClone(Machine original) throws InterruptedException {
        Story.tell(() -> "MISTAKE a clone of " + original);
        Machine clone = cluster.machines().getLast();
        clone.imitate(original);
        var _ = clone.mount(original.snapshot());
        pause();
        clone.duty(Machine.Duty.LEAVING);
        Map<LogId, Long> before = logEnds(clone);
        startRefused(clone);
        write.run();
        LostDisks.awaitRefusal(clone);
        checkUnchanged(clone, before);
        clone.duty(Machine.Duty.UNUSED);
    }

    /** The snapshot and the broker that was down would be a majority without the last records. */
    private void restoreSnapshot(Machine restored, Machine intact, Machine behind) throws InterruptedException {
        Story.tell(() -> "MISTAKE an old snapshot of " + restored + " meets " + behind);
        Machine.Volume snapshot = restored.snapshot();
        Thread.sleep(WITNESSED);
        behind.crash();
        write.run();
        intact.crash();
        Machine.Volume latest = restored.mount(snapshot);
        restored.expectRefusal();
        for (Machine machine : cluster.chance().below(2) == 0 ? List.of(restored, behind) : List.of(behind, restored)) {
            machine.start();
            pause();
        }
        LostDisks.awaitRefusal(restored);
        var _ = restored.mount(cluster.chance().below(2) == 0 ? latest : restored.newVolume());
        restored.start();
        pause();
        intact.start();
    }

    /** The volume is fenced, and {@code storage rejoin} leaves an empty directory. */
    private void forgetVolume(Machine machine) throws InterruptedException {
        Story.tell(() -> "MISTAKE " + machine + " starts without its volume");
        Machine.Volume volume = machine.mount(machine.newVolume());
        machine.start();
        awaitReady(machine);
        write.run();
        var _ = machine.mount(volume);
        startRefused(machine);
        LostDisks.awaitRefusal(machine);
        var _ = machine.mount(machine.newVolume());
        machine.start();
    }

    /** The partition needs one of the two volumes, so neither may be fenced. */
    private void forgetVolumes(List<Machine> machines) throws InterruptedException {
        Story.tell(() -> "MISTAKE " + machines + " start without their volumes");
        Map<Machine, Machine.Volume> volumes = new LinkedHashMap<>();
        machines.forEach(machine -> volumes.put(machine, machine.mount(machine.newVolume())));
        machines.forEach(Machine::start);
        Thread.sleep(WITNESSED);
        volumes.forEach(Machine::mount);
        for (Machine machine : machines) {
            machine.start();
            pause();
        }
    }

    private void swapVolumes(Machine one, Machine other) throws InterruptedException {
        Story.tell(() -> "MISTAKE the volumes of " + one + " and " + other + " are swapped");
        swap(one, other);
        for (Machine machine : List.of(one, other)) {
            startRefused(machine);
            LostDisks.awaitRefusal(machine);
        }
        swap(one, other);
        one.start();
        other.start();
    }

    private static void swap(Machine one, Machine other) {
        var _ = one.mount(other.mount(one.mount(one.newVolume())));
    }

    private void stall(Machine leader) throws InterruptedException {
        Story.tell(() -> "MISTAKE the disk of " + leader + " stalls");
        leader.disk().stalled(true);
        Thread.sleep(FAILOVER);
        if (new Replicas(cluster).leaderFirst(topic).indexOf(leader.id()) == 0) {
            throw new Violation(leader + " still leads with a stalled disk");
        }
        write.run();
        leader.disk().stalled(false);
    }

    /** No running broker can recognise the snapshot, so the cluster loses records. The last mistake of a run. */
    void restoreWhileWitnessIsDown() throws InterruptedException {
        List<Machine> voters = voters();
        Collections.rotate(voters, cluster.chance().below(voters.size()));
        Machine restored = voters.get(0);
        Machine intact = voters.get(1);
        Machine behind = voters.get(2);
        Story.tell(() -> "MISTAKE only " + intact + " knows that " + restored + " went back in time");
        behind.crash();
        Machine.Volume snapshot = restored.snapshot();
        write.run();
        Thread.sleep(WITNESSED);
        intact.crash();
        Map<LogId, Long> before = logEnds(intact);
        var _ = restored.mount(snapshot);
        restored.start();
        behind.start();
        awaitReady(restored);
        startRefused(intact);
        LostDisks.awaitRefusal(intact);
        checkUnchanged(intact, before);
        intact.duty(Machine.Duty.LOST);
        awaitReady(behind);
        BrokersRun.await(() -> new Operator(cluster)
                        .ask(new DescribeStatus())
                        .attention()
                        .toString()
                        .contains(intact + " may have the last copy")
                ? Optional.empty()
                : Optional.of("status does not name the last copy"));
    }

    private static void startRefused(Machine machine) {
        machine.expectRefusal();
        machine.start();
    }

    private static void awaitReady(Machine machine) throws InterruptedException {
        BrokersRun.await(() -> LostDisks.isReady(machine) ? Optional.empty() : Optional.of(machine + " is not ready"));
    }

    private static void checkUnchanged(Machine machine, Map<LogId, Long> before) {
        if (!logEnds(machine).equals(before)) {
            throw new Violation("a refused start has changed the logs of " + machine);
        }
    }

    private static Map<LogId, Long> logEnds(Machine stopped) {
        try (Storage storage = stopped.disk().copy().open()) {
            return storage.list().stream()
                    .collect(Collectors.toMap(
                            id -> id,
                            id -> storage.open(id, LogConfig.DEFAULT)
                                    .log()
                                    .bounds()
                                    .lastIndex()));
        }
    }

    private void pause() throws InterruptedException {
        Thread.sleep(Duration.ofMillis(
                cluster.chance().between(0, 3_000 >> cluster.chance().below(6))));
    }
}
