package io.gokafka.simulation;

import io.gokafka.consensus.stack.RpcHeader;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.loader.SimulationLoader;
import java.util.Set;
import java.util.stream.Stream;

/** Runs seeds of one kind of simulation, one after the other. For one platform thread. */
public interface Runs {
    /**
     * Runs a seed to its end. The same seed and engine give the same run.
     *
     * @throws Violation when a rule was broken; the message names the seed
     */
    Simulation.Result run(long seed, Engine engine);

    /** Runs a seed with {@linkplain Engine#of its own engine}, so that any four seeds in a row cover both engines. */
    default Simulation.Result run(long seed) {
        return run(seed, Engine.of(seed));
    }

    /** The last events of the last run, for a reader. */
    String trace();

    /** One partition with its Raft group. A seed takes milliseconds. */
    static Runs ofOnePartition() {
        return new Runs() {
            private Simulation last = new Simulation(0);

            @Override
            public Simulation.Result run(long seed, Engine engine) {
                last = new Simulation(seed, engine);
                return last.run();
            }

            @Override
            public String trace() {
                return last.trace();
            }
        };
    }

    /** Whole brokers that found a cluster under faults, and return with empty disks. */
    static Runs ofFirstStarts() {
        return loaded("FoundingRun");
    }

    /** Whole brokers with an operator who makes mistakes with disks. */
    static Runs ofMistakes() {
        return loaded("MistakeRun");
    }

    /** Whole brokers with Kafka clients. The first seed takes seconds, as the broker's classes are loaded again. */
    static Runs ofWholeBrokers() {
        return loaded("ClusterRun");
    }

    /** Whole brokers that lose their majority, and are recovered. */
    static Runs ofRecoveries() {
        return loaded("RecoveryRun");
    }

    /** Whole brokers that copy a topic through a link, and promote it. */
    static Runs ofLinks() {
        return loaded("LinkRun");
    }

    /** Whole brokers that make backups, and restore them. */
    static Runs ofBackups() {
        return loaded("BackupRun");
    }

    /** Whole brokers with tiered topics and a faulty object store. */
    static Runs ofTiering() {
        return loaded("TieringRun");
    }

    /** Whole brokers on which registrations of schemas race. */
    static Runs ofSchemas() {
        return loaded("SchemaRun");
    }

    /** Whole brokers with the workers of a share group. */
    static Runs ofQueues(QueueMode mode) {
        return loaded("QueueRun", mode);
    }

    /** Whole brokers with records that are scheduled, moved and cancelled. */
    static Runs ofSchedules() {
        return loaded("ScheduleRun");
    }

    /** Whole brokers with a prefix of topics at its limits. */
    static Runs ofLimits() {
        return loaded("LimitsRun");
    }

    /** Whole brokers whose clients must be served during a lasting fault. */
    static Runs ofDowntime() {
        return loaded("DowntimeRun");
    }

    private static Runs loaded(String simpleName, Object... arguments) {
        ClassLoader loader = new SimulationLoader(Set.of(
                Runs.class.getName(),
                Simulation.Result.class.getName(),
                Violation.class.getName(),
                Engine.class.getName(),
                RpcHeader.class.getName(), // JGroups registers it once for each JVM
                QueueMode.class.getName()));
        try {
            return loader.loadClass("io.gokafka.simulation.cluster." + simpleName)
                    .asSubclass(Runs.class)
                    .getConstructor(Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new))
                    .newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
