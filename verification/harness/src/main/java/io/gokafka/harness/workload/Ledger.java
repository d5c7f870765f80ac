package io.gokafka.harness.workload;

import io.gokafka.api.TopicPartition;
import io.gokafka.harness.history.History.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * All that uses a cluster in transactions. Transfers write to several partitions at once. Two steps take each record of
 * their own partition, commit its offset, and write what they make of it to the other's partition or to the last one,
 * where it stays. For one thread.
 *
 * <p>The clients are Kafka's Java clients. The two transfers use one of Kafka's two transaction protocols each. Some
 * transactions are aborted or left open, and some producers go on after another one has taken over their transactional
 * id. One reader has {@code read_committed}, one has not.
 */
public final class Ledger implements AutoCloseable {
    /** The topic; nothing else is written to it but probes. */
    public static final String TOPIC = "ledger";

    /** The coordinator aborts a transaction that nobody ends for so long. The brokers of a run allow no longer time. */
    public static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(10);

    /** How many partitions it has. */
    public static final int PARTITIONS = 3;

    /** Its partitions. */
    public static final List<TopicPartition> ALL =
            List.of(new TopicPartition(TOPIC, 0), new TopicPartition(TOPIC, 1), new TopicPartition(TOPIC, 2));

    /** What is read in groups, and their offsets committed in transactions. */
    public static final List<Place> PLACES = List.of(new Place("step-0", ALL.get(0)), new Place("step-1", ALL.get(1)));

    private final List<Workload> all = new ArrayList<>();

    /** What a seed decides; nothing has begun. */
    public Ledger(Run run, long seed) {
        ClientLogs.quiet();
        Random seeds = new Random(seed);
        for (boolean old : new boolean[] {false, true}) {
            all.add(new TransferWorkload(run, "transfer-" + (old ? "v1" : "v2"), old, new Random(seeds.nextLong())));
        }
        for (Place place : PLACES) {
            List<TopicPartition> results = new ArrayList<>(ALL);
            results.remove(place.partition());
            all.add(new StepWorkload(run, place, results, new Random(seeds.nextLong())));
        }
        for (boolean committed : new boolean[] {false, true}) {
            all.add(new LedgerReader(run, committed, new Random(seeds.nextLong())));
        }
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

    /** Some partitions, in any order. */
    static List<TopicPartition> some(Random random) {
        List<TopicPartition> some = new ArrayList<>(ALL);
        Collections.shuffle(some, random);
        return some.subList(0, 1 + random.nextInt(some.size()));
    }
}
