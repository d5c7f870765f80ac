package io.gokafka.simulation.cluster;

import io.gokafka.simulation.Engine;
import io.gokafka.simulation.Runs;
import io.gokafka.simulation.Simulation;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.runtime.EventLoop;
import io.gokafka.simulation.runtime.SimulatedProcess;
import io.gokafka.simulation.world.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The frame of a run of whole brokers: makes the cluster, plays a script, names the seed in a failure, and cleans up. */
abstract class BrokersRun implements Runs {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Path MEMORY = Path.of("/dev/shm");

    private Supplier<String> story = () -> "";

    /**
     * What happens in one run.
     *
     * @param script what the operator does
     * @param work how much the run has achieved; asked after the script
     * @param state is appended to the message of a failure
     */
    record Plan(SimulatedProcess.Task script, LongSupplier work, Supplier<String> state) {
        Plan(SimulatedProcess.Task script, LongSupplier work) {
            this(script, work, () -> "");
        }
    }

    /** Draws the brokers and their settings. */
    abstract Scenario scenario(Scheduler chance);

    /** Prepares a run on a cluster that has not started. */
    abstract Plan plan(Cluster cluster);

    @Override
    public final Simulation.Result run(long seed, Engine engine) {
        EventLoop loop = EventLoop.begin(seed);
        story = loop.story()::toString;
        Scenario scenario = scenario(loop.scheduler());
        Cluster cluster = new Cluster(scenario, engine, newFolder(), new SimulatedProcess(loop, "operator"));
        Plan plan = plan(cluster);
        try {
            loop.run(cluster.operator(), plan.script());
        } catch (Violation | RuntimeException e) {
            throw new Violation(
                    "seed " + seed + ": " + e.getMessage() + '\n' + engine + ", " + scenario
                            + plan.state().get(),
                    e);
        } finally {
            cluster.machines().forEach(Machine::crash);
            delete(cluster.folder());
        }
        return new Simulation.Result(
                loop.scheduler().trace().hash(),
                loop.scheduler().trace().count(),
                plan.work().getAsLong());
    }

    @Override
    public final String trace() {
        return story.get();
    }

    /** Starts the scenario's brokers, one after the other. */
    static void addBrokers(Cluster cluster, Operator operator) throws InterruptedException {
        for (Machine machine : cluster.machines().subList(0, cluster.scenario().brokers())) {
            operator.addBroker(machine);
        }
    }

    static void awaitEnd(String otherwise, Thread thread) throws InterruptedException {
        await(() -> thread.isAlive() ? Optional.of(otherwise) : Optional.empty());
    }

    static void awaitEqualReplicas(Cluster cluster) throws InterruptedException {
        await(() -> new Replicas(cluster).unevenGroup().map(group -> "replicas do not become equal: " + group));
    }

    interface Obstacle {
        Optional<String> find() throws InterruptedException;
    }

    static void await(Obstacle obstacle) throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (Optional<String> found = obstacle.find(); found.isPresent(); found = obstacle.find()) {
            if (System.nanoTime() > deadline) {
                throw new Violation("after " + TIMEOUT.toMinutes() + " minutes " + found.get());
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
