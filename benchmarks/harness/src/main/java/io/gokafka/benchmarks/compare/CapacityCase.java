package io.gokafka.benchmarks.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/** What the brokers take from a {@link PrebuiltProducer}. Kafka's own tool would use much of a small machine's CPU time itself. */
record CapacityCase(int partitions, Beside beside) implements Case {
    static final double MIB = 1 << 20;

    private static final Duration SETTLE = Duration.ofSeconds(1);
    private static final int MILLIS = 8_000;
    private static final long KEPT_BYTES = 300L << 20;

    /** What else the brokers do. */
    enum Beside {
        NOTHING(""),
        READERS(", with readers"),
        RETENTION(", with retention");

        private final String title;

        Beside(String title) {
            this.title = title;
        }
    }

    @Override
    public String title() {
        return "capacity: " + (partitions == 1 ? "1 partition" : partitions + " partitions") + beside.title;
    }

    @Override
    public boolean dependsOnSync() {
        return false;
    }

    @Override
    public boolean usesPrebuiltBatches() {
        return true;
    }

    @Override
    public boolean needsQuickRetention() {
        return beside == Beside.RETENTION;
    }

    @Override
    public void measure(Round round) throws IOException, InterruptedException, ExecutionException {
        String topic =
                round.createTopic(partitions, beside == Beside.RETENTION ? keeping(KEPT_BYTES / partitions) : Map.of());
        AtomicBoolean ended = new AtomicBoolean();
        try {
            List<Led> brokers = Led.of(round, topic);
            CompletableFuture<Long> read =
                    RawConsumer.start(beside == Beside.READERS ? brokers : List.of(), ended::get);
            long early = beside == Beside.RETENTION
                    ? PrebuiltProducer.fill(brokers, KEPT_BYTES)
                    : PrebuiltProducer.runFor(brokers, SETTLE);
            Path folder = round.peer().nodes().getFirst().directory();
            Optional<DiskCounters> diskBefore = DiskCounters.of(folder);
            OptionalLong rewrittenBefore =
                    beside == Beside.RETENTION ? Rewrites.bytes(round.peer()) : OptionalLong.empty();
            Round.Timing timing = round.startTiming();
            long began = System.nanoTime();
            long bytes = PrebuiltProducer.runFor(brokers, Duration.ofMillis(round.scaled(MILLIS)));
            ended.set(true);
            if (beside == Beside.READERS && read.get() < early + bytes) {
                throw new IllegalStateException("the readers got " + read.get() + " of " + (early + bytes) + " bytes");
            }
            round.add(title() + ": MiB a second", bytes / MIB / ((System.nanoTime() - began) / 1e9));
            round.add(
                    title() + ": brokers' CPU seconds for a GiB",
                    timing.stop().toMillis() / 1e3 / (bytes / MIB / 1024));
            DiskCounters.of(folder)
                    .flatMap(after -> diskBefore.map(after::minus))
                    .ifPresent(disk ->
                            round.add(title() + ": bytes to the disk for a byte", (double) disk.bytes() / bytes));
            if (beside == Beside.RETENTION) {
                Rewrites.add(
                        round, title(), rewrittenBefore, bytes * round.peer().replicationFactor());
            }
        } finally {
            ended.set(true);
            round.deleteAndSettle(topic);
        }
    }

    /** The settings of a topic whose partitions keep so many bytes each. */
    static Map<String, String> keeping(long bytes) {
        return Map.of(
                "retention.bytes",
                Long.toString(bytes),
                "segment.bytes",
                Long.toString(Math.max(1 << 20, bytes / 8)),
                "file.delete.delay.ms",
                "1000");
    }
}
