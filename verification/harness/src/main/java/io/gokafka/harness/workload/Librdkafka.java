package io.gokafka.harness.workload;

import io.gokafka.api.TopicPartition;
import io.gokafka.kit.process.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The producers on librdkafka: an idempotent one, and a transactional one that writes to the {@link Ledger}. For one
 * thread.
 *
 * <p>Both run {@code src/main/python/producer.py}, and log into the run's folder. The idempotent producer lives for the
 * whole run, and has a delivery time-out of 5 minutes. The other producer aborts some transactions. The checker judges
 * their records by the same rules as all others.
 */
public final class Librdkafka implements AutoCloseable {
    /** What to tell people when {@link #find} finds nothing. */
    public static final String MISSING =
            "no Python has the module confluent_kafka: install Debian's python3-confluent-kafka"
                    + " (distribution/src/test/tools.sh does), or name a Python in ATTACK_PYTHON";

    /**
     * How a producer's process is started.
     *
     * @param logs the folder that gets librdkafka's log of each producer
     */
    public record Program(String python, Path script, Path logs) {}

    private final List<Workload> all;

    /**
     * Makes the producers; none has begun. Without a program there are none.
     *
     * @param partitions where the idempotent producer writes
     * @param rate its records a second
     */
    public Librdkafka(Optional<Program> program, Run run, List<TopicPartition> partitions, int rate, long seed) {
        Random seeds = new Random(seed);
        all = program.map(found -> List.<Workload>of(
                        new LibrdkafkaIdempotent(found, run, partitions, rate, new Random(seeds.nextLong())),
                        new LibrdkafkaTransfers(found, run, new Random(seeds.nextLong()))))
                .orElse(List.of());
    }

    /**
     * Looks for a Python with librdkafka's binding: the one in {@code ATTACK_PYTHON} if that is set, else Debian's or the one on the path.
     *
     * @param root the folder of the project
     */
    public static Optional<Program> find(Path root, Path logs) {
        String named = System.getenv("ATTACK_PYTHON");
        return (named == null ? Stream.of("/usr/bin/python3", "python3") : Stream.of(named))
                .filter(python -> Shell.succeeds(python, "-c", "import confluent_kafka"))
                .findFirst()
                .map(python ->
                        new Program(python, root.resolve("verification/harness/src/main/python/producer.py"), logs));
    }

    /** Begins all. */
    public void start() {
        all.forEach(Workload::start);
    }

    /** Stops all side by side, and waits until the last has ended. */
    @Override
    public void close() {
        all.forEach(Workload::stop);
        all.forEach(Workload::close);
    }
}
