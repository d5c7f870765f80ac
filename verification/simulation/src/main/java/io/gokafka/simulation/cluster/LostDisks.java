package io.gokafka.simulation.cluster;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestContext;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.JoinCluster;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.runtime.SimulatedProcess;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Lets brokers return under their names with empty disks, and lets their old disks and processes come back. */
final class LostDisks {
    /** Longer than a broker waits before it founds a cluster, or before a member at another address is replaced. */
    private static final Duration TEMPTATION = Duration.ofSeconds(12);

    /** The default of {@code grpc-client-request-timeout}. */
    private static final Duration GRPC_REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private final Cluster cluster;
    private final boolean hasOneList;
    private final SimulatedProcess.Task write;

    /**
     * For a cluster that has formed.
     *
     * @param hasOneList false when the first broker has no {@code join-addr}
     * @param write returns when the cluster has acknowledged some records
     */
    LostDisks(Cluster cluster, boolean hasOneList, SimulatedProcess.Task write) {
        this.cluster = cluster;
        this.hasOneList = hasOneList;
        this.write = write;
    }

    /** Replaces one disk, and returns when every replica is whole again. */
    void loseOne() throws InterruptedException {
        write.run();
        awaitWhole();
        Machine machine = cluster.any(members());
        OptionalInt number = numberOf(machine.id());
        boolean canMove =
                machine.node() > 0 && !cluster.machines(Machine.Duty.UNUSED).isEmpty();
        int kind = cluster.chance().below(3);
        if (kind == 0 && canMove) {
            startTwin(machine);
        } else {
            Machine.Volume old = replace(machine);
            if (kind == 1) {
                bringBack(machine, old);
            }
        }
        write.run();
        awaitWhole();
        if (!numberOf(machine.id()).equals(number)) {
            throw new Violation(machine + " has not kept its number");
        }
    }

    /** The others must not found a cluster beside the survivor, whether they can reach the survivor or not. */
    void loseAllButOne() throws InterruptedException {
        Machine survivor = cluster.any(members());
        Story.tell(() -> "FAULT all disks but that of " + survivor + " are lost");
        if (cluster.chance().below(2) == 0) {
            isolate(survivor);
        } else {
            survivor.crash();
        }
        List<Machine> others = others(survivor);
        others.forEach(Machine::replaceDisk);
        others.forEach(Machine::start);
        Thread.sleep(TEMPTATION);
        heal();
        survivor.start();
        Thread.sleep(TEMPTATION.dividedBy(4));
        checkRefusesInTime(survivor, others.getFirst());
    }

    /** A joining broker logs the reason of a refusal. It cannot when its request has timed out before. */
    private void checkRefusesInTime(Machine survivor, Machine joining) throws InterruptedException {
        JoinCluster request = new JoinCluster(
                joining.id(),
                new UUID(0, 1),
                Map.of(BrokerInfo.RAFT, joining.address(Machine.NATIVE_PORT)),
                Optional.empty(),
                FeatureLevel.NEWEST.number(),
                Optional.empty(),
                Optional.empty());
        try {
            new NativeCalls(cluster, Cluster.OPERATOR)
                    .broker(survivor.address(Machine.NATIVE_PORT))
                    .submit(request, RequestContext.LOCAL)
                    .get(GRPC_REQUEST_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
            throw new Violation(survivor + " has taken " + joining + " in without a majority");
        } catch (ExecutionException e) {
            Story.tell(() -> survivor + " refuses a join: " + e.getMessage());
        } catch (TimeoutException e) {
            throw new Violation(survivor + " does not tell a joining broker in time why it must wait", e);
        }
    }

    private Machine.Volume replace(Machine machine) throws InterruptedException {
        Story.tell(() -> "FAULT lost disk " + machine);
        Machine.Volume old = machine.mount(machine.newVolume());
        if (cluster.chance().below(2) == 0) {
            write.run();
        }
        machine.start();
        // A broker without join-addr depends on the calls of the others.
        if ((hasOneList || machine.node() > 0) && cluster.chance().below(2) == 0) {
            Thread.sleep(Duration.ofMillis(cluster.chance().between(0, 400)));
            Machine crashing = cluster.any(members());
            crashing.crash();
            Thread.sleep(Duration.ofMillis(cluster.chance().between(0, 2_000)));
            crashing.start();
        }
        awaitWhole();
        return old;
    }

    /** The old disk meets a broker that also lacks the latest records. Together they would be a majority of three. */
    private void bringBack(Machine machine, Machine.Volume old) throws InterruptedException {
        Machine behind = cluster.any(others(machine));
        isolate(behind);
        write.run();
        Story.tell(() -> "FAULT the old disk of " + machine + " meets " + behind);
        others(behind).forEach(Machine::crash);
        if (cluster.chance().below(2) == 0) {
            behind.crash();
        }
        heal();
        behind.start();
        Machine.Volume current = machine.mount(old);
        machine.expectRefusal();
        machine.start();
        Thread.sleep(TEMPTATION.dividedBy(4));
        others(machine).forEach(Machine::start);
        awaitRefusal(machine);
        var _ = machine.mount(current);
        machine.start();
    }

    /** A second process is refused while the member runs. It replaces a member that is cut off, which must then stop. */
    private void startTwin(Machine member) throws InterruptedException {
        Machine twin = cluster.machines(Machine.Duty.UNUSED).getFirst();
        Story.tell(() -> "FAULT a second process as " + member);
        twin.imitate(member);
        twin.duty(Machine.Duty.LEAVING);
        twin.expectRefusal();
        twin.start();
        awaitRefusal(twin);

        isolate(member);
        member.expectRefusal();
        member.duty(Machine.Duty.LEAVING);
        twin.duty(Machine.Duty.MEMBER);
        twin.start();
        BrokersRun.await(() -> isReady(twin) ? Optional.empty() : Optional.of(twin + " is not replaced"));
        write.run();
        heal();
        awaitRefusal(member);
        member.duty(Machine.Duty.LOST);
    }

    static void awaitRefusal(Machine machine) throws InterruptedException {
        BrokersRun.await(() -> machine.expectsRefusal() ? Optional.of(machine + " is not refused") : Optional.empty());
    }

    void awaitWhole() throws InterruptedException {
        BrokersRun.await(
                () -> members().stream().allMatch(LostDisks::isReady) && new Replicas(cluster).surviveALostDisk()
                        ? new Replicas(cluster).unevenGroup()
                        : Optional.of("a broker or a replica is not whole"));
    }

    private OptionalInt numberOf(BrokerId broker) throws InterruptedException {
        return new Operator(cluster)
                .ask(new Metadata(List.of(), false, false)).brokers().stream()
                        .filter(info -> info.id().equals(broker))
                        .mapToInt(BrokerInfo::number)
                        .findFirst();
    }

    static boolean isReady(Machine machine) {
        return machine.running().filter(BrokerProcess::isReady).isPresent();
    }

    private List<Machine> members() {
        return cluster.machines(Machine.Duty.MEMBER);
    }

    private List<Machine> others(Machine machine) {
        return members().stream().filter(other -> !other.equals(machine)).toList();
    }

    private void isolate(Machine machine) {
        cluster.machines().forEach(other -> cluster.network().cut(machine.node(), other.node()));
    }

    private void heal() {
        cluster.network().joinAll();
    }
}
