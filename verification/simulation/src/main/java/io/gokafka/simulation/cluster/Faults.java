package io.gokafka.simulation.cluster;

import io.gokafka.api.BrokerId;
import io.gokafka.simulation.runtime.EventLoop;
import io.gokafka.simulation.runtime.SimulatedProcess;
import io.gokafka.simulation.runtime.Story;
import io.gokafka.simulation.world.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Makes the faults of a scenario. Each fault has a thread that begins and ends the fault, so faults overlap.
 *
 * <ul>
 *   <li>processes: loss of power of one broker or of all; SIGTERM; SIGSTOP of a broker, or of a coordinator's
 *       followers; threads that wait up to 0.4 s for a processor
 *   <li>network: brokers cut off and broken links, in both directions or one; lost and slow messages; requests that
 *       arrive after their client has given up
 *   <li>disks: slow, full; torn and corrupt tails; lost logs; a lost disk, after which the broker returns under its name, with or without a
 *       removal
 *   <li>time: one or two brokers away for up to two hours; wall clocks that jump by five minutes; two idle weeks
 *   <li>changes: brokers join and leave; partitions are reassigned, also those of the internal topics
 *   <li>balance, repair: both work during all faults, with delays of seconds; a broker stays down until its repair, and
 *       returns or is gone for good; a broker is drained and restarted
 * </ul>
 *
 * <p>Most faults begin while a broker serves a request, and hit that broker. Timers fire late during a long outage, in
 * 40 rounds. So an outage of hours costs as much as a few simulated seconds, and every time-out and expiry fires.
 */
final class Faults {
    private static final long REQUEST_NANOS = 8_000_000;
    private static final Aim AT_WRITES =
            new Aim(List.of(ApiKeys.PRODUCE, ApiKeys.TXN_OFFSET_COMMIT, ApiKeys.END_TXN), Duration.ofMillis(1_500));
    private static final long MAX_FAULT_MILLIS = 5_000;
    private static final long BUSY_NANOS = 700_000_000;
    private static final long CLOCK_JUMP_MILLIS = 300_000;
    /** How often the timers fire during a long outage. */
    private static final int ROUNDS_OF_AN_OUTAGE = 40;

    private static final int MIN_BROKERS = 3;

    /**
     * When faults begin.
     *
     * @param requests most faults begin while a broker serves one of these
     * @param longestGap between two faults, without the wait for such a request
     */
    record Aim(List<ApiKeys> requests, Duration longestGap) {}

    private final Aim aim;
    private final Cluster cluster;
    private final Operator operator;
    private final Scheduler chance;
    private final List<Thread> threads = new ArrayList<>();
    private int cuts;
    private boolean hadOutage;
    private boolean hasLostData;
    private boolean changesMembers;

    Faults(Cluster cluster, Operator operator) {
        this(cluster, operator, AT_WRITES);
    }

    Faults(Cluster cluster, Operator operator, Aim aim) {
        this.aim = aim;
        this.cluster = cluster;
        this.operator = operator;
        chance = cluster.chance();
    }

    /** Begins some faults, one after the other. Some of them may last when the method returns. */
    void make(int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            Thread.sleep(Duration.ofMillis(chance.between(0, aim.longestGap.toMillis())));
            Fault fault = cluster.any(cluster.scenario().faults());
            Machine machine = awaitVictim();
            Story.tell(() -> "FAULT " + fault + " " + machine);
            Thread thread = cluster.operator().start(fault.name(), () -> make(fault, machine));
            threads.add(thread);
            if (fault == Fault.LONG_OUTAGE) {
                thread.join();
            }
        }
    }

    /** A request is in progress for milliseconds only. So most faults wait for a request, and hit the broker that serves it. */
    private Machine awaitVictim() throws InterruptedException {
        Optional<Machine> busy = Optional.empty();
        if (chance.below(3) > 0) {
            try {
                busy = Optional.of(
                        cluster.nextRequest(cluster.any(aim.requests)).get(1, TimeUnit.SECONDS));
                Thread.sleep(Duration.ofNanos(chance.between(0, REQUEST_NANOS >> chance.below(4))));
            } catch (ExecutionException | TimeoutException e) {
                Story.tell(() -> "no request to hit");
            }
        }
        return busy.filter(machine -> machine.duty() == Machine.Duty.MEMBER)
                .orElseGet(() -> cluster.any(cluster.machines(Machine.Duty.MEMBER)));
    }

    /** Whether all faults have ended, and the cluster has made all changes of its members. */
    boolean areOver() {
        return threads.stream().noneMatch(Thread::isAlive);
    }

    private void make(Fault fault, Machine machine) throws InterruptedException {
        switch (fault) {
            case CRASH -> during(crash(List.of(machine)));
            case CRASH_ALL -> during(crash(cluster.machines()));
            case CORRUPTION -> changeMembers(() -> corrupt(machine));
            case RESTART -> restart(machine);
            case PAUSE -> during(pause(List.of(machine)));
            case PAUSE_FOLLOWERS -> during(pause(followersOf(machine)));
            case ISOLATE -> during(isolate(List.of(machine), chance.below(3) == 0));
            case BROKEN_LINK -> during(breakLink(machine, cluster.any(cluster.machines(Machine.Duty.MEMBER))));
            case BAD_NETWORK -> {
                cluster.network().disturb(false);
                during(cluster.network()::calm);
            }
            case LATE_REQUESTS -> {
                cluster.heldRequestsPerMille(100);
                during(() -> cluster.heldRequestsPerMille(0));
            }
            case SLOW_DISK -> {
                machine.disk().slow(true);
                during(() -> machine.disk().slow(false));
            }
            case FULL_DISK -> {
                machine.disk().full(true);
                during(() -> machine.disk().full(false));
            }
            case STALLED_DISK -> {
                Disk disk = machine.disk();
                disk.stalled(true);
                Thread.sleep(Duration.ofMillis(MAX_FAULT_MILLIS));
                during(() -> disk.stalled(false));
            }
            case CLOCK_JUMP -> machine.setClock(chance.between(-CLOCK_JUMP_MILLIS, CLOCK_JUMP_MILLIS));
            case LONG_OUTAGE -> longOutage(machine);
            case MOVE -> {
                operator.setAnyThrottle();
                operator.setAnyDefault();
                if (chance.below(4) == 0) {
                    operator.moveManyPartitions();
                } else {
                    operator.moveAnyPartition();
                }
            }
            case DRAIN -> changeMembers(() -> drain(machine));
            case STAY_DOWN -> changeMembers(() -> stayDown(machine));
            case JOIN -> changeMembers(this::join);
            case REMOVE -> changeMembers(() -> remove(machine));
            case LOSE_LOGS -> changeMembers(() -> loseLogs(machine));
            case LOSE_DISK -> changeMembers(() -> loseDisk(machine));
        }
    }

    private void during(Runnable end) throws InterruptedException {
        Thread.sleep(Duration.ofMillis(chance.between(1, MAX_FAULT_MILLIS >> chance.below(4))));
        Story.tell(() -> "a fault ends");
        if (chance.below(2) == 0) { // brokers have much to catch up on after a fault
            cluster.running().forEach(broker -> broker.process().beBusy(BUSY_NANOS));
        }
        end.run();
    }

    private List<Machine> followersOf(Machine leader) {
        List<List<BrokerId>> partitions = new Replicas(cluster).ofCoordinatorsAt(leader.id());
        List<BrokerId> voters = partitions.isEmpty() ? List.of() : cluster.any(partitions);
        return cluster.machines().stream()
                .filter(machine -> !machine.equals(leader) && voters.contains(machine.id()))
                .toList();
    }

    /** This method and the next three return what ends the fault. */
    private static Runnable crash(List<Machine> machines) {
        machines.forEach(Machine::crash);
        return () -> machines.forEach(Machine::start);
    }

    static Runnable pause(List<Machine> machines) {
        List<SimulatedProcess> processes = machines.stream()
                .flatMap(machine -> machine.running().stream())
                .map(BrokerProcess::process)
                .toList();
        processes.forEach(SimulatedProcess::pause);
        return () -> processes.forEach(SimulatedProcess::resume);
    }

    Runnable isolate(List<Machine> machines, boolean oneWay) {
        cuts++;
        for (Machine inside : machines) {
            for (Machine outside : cluster.machines()) {
                if (!machines.contains(outside)) {
                    cluster.network().cutOneWay(inside.node(), outside.node());
                    if (!oneWay) {
                        cluster.network().cutOneWay(outside.node(), inside.node());
                    }
                }
            }
        }
        return this::endCut;
    }

    Runnable breakLink(Machine one, Machine other) {
        cuts++;
        cluster.network().cutOneWay(one.node(), other.node());
        if (chance.below(2) == 0) {
            cluster.network().cutOneWay(other.node(), one.node());
        }
        return this::endCut;
    }

    private void endCut() {
        if (--cuts == 0) {
            cluster.network().joinAll();
        }
    }

    private void restart(Machine machine) throws InterruptedException {
        Optional<BrokerProcess> broker = machine.running().filter(BrokerProcess::isReady);
        if (broker.isPresent()) {
            broker.get().stop();
            while (!broker.get().process().isDead()) {
                Thread.sleep(Duration.ofMillis(100));
            }
            during(machine::start);
        }
    }

    /** Two brokers of five leave the metadata its majority, and take the majority of some partitions. */
    private void longOutage(Machine first) throws InterruptedException {
        if (hadOutage) {
            return;
        }
        hadOutage = true;
        List<Machine> away = Stream.of(first, cluster.any(cluster.machines(Machine.Duty.MEMBER)))
                .distinct()
                .toList();
        Duration length = Duration.ofMinutes(chance.between(10, 120));
        Runnable end = switch (chance.below(4)) {
            case 0 -> pause(away);
            case 1 -> isolate(away, false);
            default -> crash(away);
        };
        Story.tell(() -> away + " are away for " + length);
        idle(length);
        Story.tell(() -> away + " are back");
        end.run();
    }

    /** Lets a long time pass in a few rounds of timers. */
    static void idle(Duration length) throws InterruptedException {
        EventLoop.current().timerSlack(length.dividedBy(ROUNDS_OF_AN_OUTAGE));
        Thread.sleep(length);
        EventLoop.current().timerSlack(Duration.ZERO);
    }

    void awaitEnd() throws InterruptedException {
        BrokersRun.await(() -> areOver()
                ? Optional.empty()
                : Optional.of("a fault does not end; "
                        + new Replicas(cluster).unevenGroup().orElse("all replicas are equal")));
    }

    /** An operator makes one such change at a time. */
    private void changeMembers(SimulatedProcess.Task change) throws InterruptedException {
        if (!changesMembers) {
            changesMembers = true;
            change.run();
            changesMembers = false;
        }
    }

    private void drain(Machine machine) throws InterruptedException {
        operator.drain(machine, false);
        outlast(() -> new BalanceChecks(cluster, operator).undrained(machine.id()));
        restart(machine);
        operator.drain(machine, true);
    }

    /** A broker with its old disk returns at any point of its repair. Without a disk, the repair must be complete with no command. */
    private void stayDown(Machine machine) throws InterruptedException {
        boolean isForGood = cluster.machines(Machine.Duty.MEMBER).size() > MIN_BROKERS && mayLoseData();
        machine.duty(Machine.Duty.LOST);
        if (isForGood) {
            machine.replaceDisk();
            outlast(() -> new BalanceChecks(cluster, operator).unrepaired(machine.id()));
            Story.tell(() -> machine + " is repaired");
            operator.removeBroker(machine);
        } else {
            machine.crash();
            Thread.sleep(Scenario.REPAIR_AFTER.plusMillis(chance.between(0, MAX_FAULT_MILLIS)));
            machine.duty(Machine.Duty.MEMBER);
            machine.start();
        }
    }

    /** Other faults may last for hours. An obstacle that outlasts them fails the run, because this fault does not end. */
    private static void outlast(BrokersRun.Obstacle obstacle) throws InterruptedException {
        Optional<String> told = Optional.empty();
        for (Optional<String> found = obstacle.find(); found.isPresent(); found = obstacle.find()) {
            if (!found.equals(told)) {
                Story.tell(found::orElseThrow);
                told = found;
            }
            Thread.sleep(Duration.ofMillis(500));
        }
    }

    private void join() throws InterruptedException {
        List<Machine> unused = cluster.machines(Machine.Duty.UNUSED);
        if (!unused.isEmpty()) {
            operator.addBroker(cluster.any(unused));
        }
    }

    private void remove(Machine machine) throws InterruptedException {
        if (cluster.machines(Machine.Duty.MEMBER).size() > MIN_BROKERS) {
            machine.duty(Machine.Duty.LEAVING);
            operator.removeBroker(machine);
        }
    }

    private void corrupt(Machine machine) throws InterruptedException {
        List<Machine> members = cluster.machines(Machine.Duty.MEMBER);
        boolean losesData = mayLoseData();
        Machine away = cluster.any(members);
        Machine slow = cluster.any(members);
        away.crash();
        during(() -> members.forEach(Machine::crash));
        for (Machine member : members) {
            if (member.equals(machine) || chance.below(2) == 0) {
                member.disk().discardTail(losesData && member.equals(machine));
            }
        }
        members.stream().filter(member -> !member.equals(slow)).forEach(Machine::start);
        during(slow::start);
    }

    private void loseLogs(Machine machine) throws InterruptedException {
        if (mayLoseData()) {
            Runnable restart = crash(List.of(machine));
            machine.disk().erase();
            during(restart);
        }
    }

    private void loseDisk(Machine machine) throws InterruptedException {
        if (mayLoseData()) {
            machine.duty(Machine.Duty.LOST);
            machine.replaceDisk();
            if (chance.below(2) == 0) {
                operator.removeBroker(machine);
            }
            operator.addBroker(machine);
        }
    }

    /** The promise holds while a majority of each group keeps its disks. So a run loses one disk at most. */
    private boolean mayLoseData() {
        boolean allRun = cluster.machines(Machine.Duty.MEMBER).stream()
                .allMatch(machine ->
                        machine.running().filter(BrokerProcess::isReady).isPresent());
        if (hasLostData || !allRun || !new Replicas(cluster).surviveALostDisk()) {
            return false;
        }
        Story.tell(() -> "the data is lost");
        hasLostData = true;
        return true;
    }
}
