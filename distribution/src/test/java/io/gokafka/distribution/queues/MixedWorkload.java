package io.gokafka.distribution.queues;

import io.gokafka.tck.consensus.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Several queues with features that a seed draws. The queues go through each step at the same time. */
final class MixedWorkload implements AutoCloseable {
    private static final int QUEUES = 6;
    private static final int WORKERS = 3;
    private static final int BACKLOG_ROUNDS = 20;
    private static final int LIVE_ROUNDS = 6;

    /** What became of one queue. */
    record Result(List<Feature> features, History history) {}

    private record Drawn(int number, List<Feature> features, TestQueue queue) {
        void start() {
            features.forEach(feature -> feature.configure(queue.settings));
            queue.create();
            features.forEach(feature -> feature.prepare(queue));
            queue.write(BACKLOG_ROUNDS);
            queue.workAlone(number);
            features.forEach(feature -> feature.whileIdle(queue));
            queue.startWorkers(IntStream.range(0, WORKERS), 2 * JobWriter.ROUND);
            queue.write(LIVE_ROUNDS);
            features.forEach(feature -> feature.whileBusy(queue));
            queue.write(LIVE_ROUNDS);
        }
    }

    private final List<Drawn> queues = new ArrayList<>();

    MixedWorkload(Brokers brokers, long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        RandomGenerator ofTiering = new SplittableRandom(~seed);
        RandomGenerator ofScheduling = new SplittableRandom(seed).split();
        for (int i = 0; i < QUEUES; i++) {
            List<Feature> features = Features.draw(random, ofTiering, ofScheduling);
            System.out.println("seed " + seed + ", jobs-" + i + ": " + features);
            queues.add(new Drawn(i, features, new TestQueue(brokers, new Settings("jobs-" + i), random.nextInt())));
        }
    }

    /** Runs the steps of all features, and leaves the workers running. */
    void start() {
        inParallel(Drawn::start);
    }

    /** Causes a fault while jobs are written and delivered. */
    void writeDuring(Runnable fault) {
        int before = deliveries();
        try (Tasks writers = new Tasks()) {
            queues.forEach(drawn -> writers.start(() -> drawn.queue().write(BACKLOG_ROUNDS)));
            Await.until("the workers are busy", Brokers.TIMEOUT, () -> deliveries() > before + 200);
            fault.run();
        }
    }

    List<Result> finish() {
        Map<Integer, Result> results = new ConcurrentSkipListMap<>();
        inParallel(drawn -> results.put(
                drawn.number(), new Result(drawn.features(), drawn.queue().finish(Brokers.TIMEOUT))));
        return List.copyOf(results.values());
    }

    private int deliveries() {
        return queues.stream().mapToInt(drawn -> drawn.queue().deliveries()).sum();
    }

    private void inParallel(Consumer<Drawn> step) {
        try (Tasks tasks = new Tasks()) {
            queues.forEach(drawn -> tasks.start(() -> step.accept(drawn)));
        }
    }

    @Override
    public void close() {
        inParallel(drawn -> drawn.queue().close());
    }
}
