package io.gokafka.distribution.share;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A queue, its workers and its jobs, each of which takes less than the lock duration.
 *
 * @param brokers how many brokers lead its partitions, if it has that many partitions
 * @param isBacklog whether the jobs are there before the workers, or arrive once all of them have joined
 */
@NullMarked
record Workload(
        int brokers, int partitions, int workers, boolean isOrdered, boolean isBacklog, Duration lock, List<Job> jobs) {

    record Job(int number, int key, long millis) {
        /** The format that {@code examples/c/worker.c} reads. */
        String value() {
            return millis + " job-" + number;
        }
    }

    /** How long the jobs take. */
    private enum Shape {
        /** All take the same time, of which a lock duration fits at most two. */
        SLOW,
        /** Fast jobs, which earn a worker large fetches, and then slow ones. */
        FAST_THEN_SLOW,
        /** All take the same time, of which a lock duration fits many. */
        FAST,
        /** Each takes any time. */
        MIXED
    }

    private static final Duration LOCK = Duration.ofSeconds(2);
    private static final long SLOWEST = LOCK.toMillis() * 95 / 100;

    /** Consecutive seeds take turns with the shapes and the ordering, so that a few seeds cover them all. */
    static Workload generate(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Shape shape = Shape.values()[seed % Shape.values().length];
        boolean isOrdered = (seed + seed / Shape.values().length) % 2 == 0;
        int workers = random.nextInt(1, 5);
        int keys = random.nextInt(2 * workers, 50);
        long slow = random.nextLong(SLOWEST / 2, SLOWEST + 1);
        long fast = random.nextLong(10, 200);
        int warmUp = random.nextInt(10, 200);

        List<Job> jobs = new ArrayList<>();
        for (long work = LOCK.toMillis() * random.nextInt(3, 5 + workers); work > 0; ) {
            long millis = switch (shape) {
                case SLOW -> slow;
                case FAST_THEN_SLOW -> jobs.size() < warmUp ? 0 : slow;
                case FAST -> fast;
                case MIXED -> random.nextLong(random.nextInt(4) == 0 ? SLOWEST + 1 : fast);
            };
            jobs.add(new Job(jobs.size(), random.nextInt(keys), millis));
            work -= millis;
        }
        // Several brokers are the hard case, so three are as likely as fewer.
        int brokers = Math.min(3, random.nextInt(1, 5));
        return new Workload(brokers, random.nextInt(1, 9), workers, isOrdered, random.nextBoolean(), LOCK, jobs);
    }

    /** Equal jobs that wait in one partition for one worker. */
    static Workload backlog(int jobs, Duration each, Duration lock) {
        List<Job> all = IntStream.range(0, jobs)
                .mapToObj(number -> new Job(number, number, each.toMillis()))
                .toList();
        return new Workload(1, 1, 1, false, true, lock, all);
    }

    @Override
    public String toString() {
        return "%d jobs of %d to %d ms, %d workers, %d partitions, %d brokers, %s, %s"
                .formatted(
                        jobs.size(),
                        jobs.stream().mapToLong(Job::millis).min().orElseThrow(),
                        jobs.stream().mapToLong(Job::millis).max().orElseThrow(),
                        workers,
                        partitions,
                        brokers,
                        isOrdered ? "ordered" : "unordered",
                        isBacklog ? "jobs first" : "workers first");
    }
}
