package io.gokafka.simulation.cluster;

import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.RequestException;
import io.gokafka.simulation.Runs;
import io.gokafka.simulation.Simulation;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.kafka.Application;
import io.gokafka.simulation.runtime.EventLoop;
import io.gokafka.simulation.runtime.SimulatedProcess;
import io.gokafka.simulation.runtime.Story;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One run of whole brokers: the cluster forms, faults come and go under load, service must return, and the logs must agree with what the
 * clients were told. Must be loaded by a {@link io.gokafka.simulation.loader.SimulationLoader}.
 */
public final class ClusterRun implements Runs {
    private static final int FAULTS = 10;
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Path MEMORY = Path.of("/dev/shm");

    private Supplier<String> story = () -> "";

    /** For the class loader. */
    public ClusterRun() {}

    @Override
    public Simulation.Result run(long seed) {
        EventLoop loop = EventLoop.begin(seed);
        story = loop.story()::toString;
        Scenario scenario = Scenario.of(loop.scheduler());
        Cluster cluster = new Cluster(scenario, newFolder(), new SimulatedProcess(loop, "operator"));
        Workload workload = new Workload(cluster);
        try {
            loop.run(cluster.operator(), () -> script(cluster, workload));
        } catch (Violation | RuntimeException e) {
            throw new Violation("seed " + seed + ": " + e.getMessage() + '\n' + scenario, e);
        } finally {
            cluster.machines().forEach(Machine::crash);
            delete(cluster.folder());
        }
        return new Simulation.Result(
                loop.scheduler().trace().hash(), loop.scheduler().trace().count(), workload.committedTransactions());
    }

    @Override
    public String trace() {
        return story.get();
    }

    private static void script(Cluster cluster, Workload workload) throws InterruptedException {
        Operator operator = new Operator(cluster);
        Thread founding = cluster.operator().start("founding", () -> {
            for (Machine machine :
                    cluster.machines().subList(0, cluster.scenario().brokers())) {
                operator.addBroker(machine);
            }
            workload.start(operator);
        });
        await(() -> founding.isAlive() ? Optional.of("the cluster does not form") : Optional.empty());

        Faults faults = new Faults(cluster, operator);
        faults.make(FAULTS);
        await(() -> faults.areOver()
                ? Optional.empty()
                : Optional.of("a broker does not stop, join, leave, drain or get repaired"));

        Story.tell(() -> "all faults are over");
        workload.applications().forEach(Application::beCareful);
        Supplier<Optional<String>> unserved = workload.unservedFromNow();
        await(() -> unserved.get().map(names -> "service does not return for " + names));
        workload.applications().forEach(Application::stop);
        await(() -> workload.applications().stream()
                .filter(each -> !each.hasEnded())
                .findFirst()
                .map(each -> each + " does not get its answers"));
        BalanceChecks balance = new BalanceChecks(cluster, operator);
        await(balance::pins);
        await(balance::unrest);
        workload.check();
        await(() -> new Replicas(cluster).unevenGroup().map(group -> "replicas do not become equal: " + group));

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

    interface Obstacle {
        Optional<String> find() throws InterruptedException;
    }

    static void await(Obstacle obstacle) throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (Optional<String> found = obstacle.find(); found.isPresent(); found = obstacle.find()) {
            if (System.nanoTime() > deadline) {
                throw new Violation("after " + PATIENCE.toMinutes() + " minutes " + found.get());
            }
            Thread.sleep(LOOK);
        }
    }

    static Path newFolder() {
        try {
            return Files.isWritable(MEMORY)
                    ? Files.createTempDirectory(MEMORY, "gokafka-simulation-")
                    : Files.createTempDirectory("gokafka-simulation-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void delete(Path folder) {
        try (Stream<Path> tree = Files.walk(folder)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
