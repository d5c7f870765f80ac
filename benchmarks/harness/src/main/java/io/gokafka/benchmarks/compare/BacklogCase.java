package io.gokafka.benchmarks.compare;

import io.gokafka.benchmarks.peer.Directories;
import io.gokafka.benchmarks.peer.Node;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.DoubleStream;

/** A reader drains a topic's backlog from the disk. Meanwhile keyed records go to that topic at a fixed rate, and to a consumer at the topic's end. */
record BacklogCase() implements Case {
    private static final int PARTITIONS = 12;
    private static final int BACKLOG_KILOBYTES = 1_000_000;
    private static final int RATE = 2_000;
    private static final int SETTLE_SECONDS = 2;

    @Override
    public String title() {
        return "backlog: drained beside " + RATE + " records a second";
    }

    @Override
    public boolean dependsOnSync() {
        return true;
    }

    @Override
    public boolean usesPrebuiltBatches() {
        return true;
    }

    @Override
    public void measure(Round round) throws IOException, InterruptedException, ExecutionException {
        String topic = round.createTopic(PARTITIONS);
        try {
            List<Led> brokers = Led.of(round, topic);
            long backlog = PrebuiltProducer.fill(brokers, round.scaled(BACKLOG_KILOBYTES) * 1000L);
            for (Node node : round.peer().nodes()) {
                Directories.dropCache(node.directory());
            }
            try (SteadyLoad load = new SteadyLoad(round.peer().client(), topic, PARTITIONS, SteadyLoad.Clients.PLAIN)) {
                var _ = load.run(RATE, RATE * SETTLE_SECONDS);
                drain(round, brokers, backlog, load);
            }
        } finally {
            round.deleteAndSettle(topic);
        }
    }

    private void drain(Round round, List<Led> brokers, long backlog, SteadyLoad load)
            throws IOException, InterruptedException, ExecutionException {
        Round.Timing timing = round.startTiming();
        long began = System.nanoTime();
        CompletableFuture<Long> read = RawConsumer.start(brokers, () -> true);
        CompletableFuture<Long> ended = read.thenApply(_ -> System.nanoTime());
        DoubleStream.Builder latencies = DoubleStream.builder();
        do {
            Arrays.stream(load.run(RATE, RATE)).forEach(latencies);
        } while (!ended.isDone());
        var _ = timing.stop();
        if (read.get() < backlog) {
            throw new IllegalStateException("the reader got " + read.get() + " of " + backlog + " bytes");
        }
        double[] millis = latencies.build().sorted().toArray();
        round.add(title() + ": MiB a second", read.get() / CapacityCase.MIB / ((ended.get() - began) / 1e9));
        round.add(title() + ": p99 of the new records, ms", millis[millis.length * 99 / 100]);
    }
}
