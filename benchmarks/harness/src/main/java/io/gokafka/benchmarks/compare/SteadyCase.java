package io.gokafka.benchmarks.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/**
 * Keyed records at a fixed rate, and one consumer of all partitions. The clients have their default settings.
 *
 * @param rate records a second
 */
record SteadyCase(int rate, int partitions, SteadyLoad.Clients clients) implements Case {
    /** The JVMs compile a method after some thousand calls, which takes minutes at a low rate. */
    private static final int WARM_UP_RATE = 2_000;

    private static final int WARM_UP_SECONDS = 20;
    private static final int SETTLE_SECONDS = 2;
    private static final int SECONDS = 10;
    private static final int PARTITIONS_OF_A_BURST = 1_000;
    private static final Duration BURST = Duration.ofSeconds(5);
    private static final int AFTER_BURST_SECONDS = 8;

    SteadyCase(int rate, int partitions) {
        this(rate, partitions, SteadyLoad.Clients.PLAIN);
    }

    @Override
    public String title() {
        return "steady: " + rate + " records a second, " + partitions + " partitions" + clients.title();
    }

    @Override
    public boolean dependsOnSync() {
        return true;
    }

    @Override
    public void measure(Round round) throws IOException, InterruptedException, ExecutionException {
        String topic = round.createTopic(partitions);
        Path folder = round.peer().nodes().getFirst().directory();
        int records = round.scaled(rate * SECONDS);
        try (SteadyLoad load = new SteadyLoad(round.peer().client(), topic, partitions, clients)) {
            if (round.isWarmingUp()) {
                var _ = load.run(WARM_UP_RATE, round.scaled(WARM_UP_RATE * WARM_UP_SECONDS));
            }
            var _ = load.run(rate, rate * SETTLE_SECONDS);

            Optional<DiskCounters> diskBefore = DiskCounters.of(folder);
            Round.Timing timing = round.startTimingWithClients();
            double[] millis = load.run(rate, records);
            Duration cpu = timing.stop();
            Optional<DiskCounters> disk = DiskCounters.of(folder).flatMap(after -> diskBefore.map(after::minus));

            round.add(title() + ": p50, ms", millis[millis.length / 2]);
            round.add(title() + ": p99, ms", millis[millis.length * 99 / 100]);
            round.add(title() + ": brokers' CPU time for a record, ms", cpu.toNanos() / 1e6 / records);
            disk.ifPresent(written -> {
                round.add(title() + ": disk writes for a record", written.writes() / (double) records);
                round.add(title() + ": kB on disk for a record", written.bytes() / 1e3 / records);
            });
            if (rate >= WARM_UP_RATE && partitions == PARTITIONS_OF_A_BURST) {
                measureBurst(round, load);
            }
        } finally {
            round.deleteAndSettle(topic);
        }
    }

    /** The records of some seconds come at once, and the rate goes on. Brokers that stay behind show it in the last second. */
    private void measureBurst(Round round, SteadyLoad load) throws IOException, InterruptedException {
        double[] millis = load.run(rate, rate * (BURST.toSecondsPart() + AFTER_BURST_SECONDS), BURST);
        double[] last = Arrays.copyOfRange(millis, millis.length - rate, millis.length);
        Arrays.sort(last);
        round.add(title() + ": p50 " + AFTER_BURST_SECONDS + " s after a burst, ms", last[rate / 2]);
    }
}
