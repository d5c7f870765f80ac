package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker that fetches from all its brokers at once, and then does the jobs one by one, as Kafka's client does. */
final class WorkerPaceTest {
    private final List<WorkerPace> brokers = new ArrayList<>(List.of(new WorkerPace(), new WorkerPace()));
    private Duration lock = Moments.LOCK;
    private long nanos;

    @ParameterizedTest
    @CsvSource({"1, 30, 3750", "200, 30, 3750", "1000, 30, 3750", "200, 16, 2000", "200, 3600, 3750"})
    void theJobsOfAllBrokersEndWithinAnEighthOfTheLockAndAHandoversWait(
            long jobMillis, long lockSeconds, long maxMillis) {
        lock = Duration.ofSeconds(lockSeconds);
        long longest = 0;
        for (int i = 0; i < 50; i++) {
            longest = Math.max(longest, poll(jobMillis).getSum() * jobMillis);
        }
        assertTrue(longest > maxMillis / 2 && longest <= maxMillis, "the longest poll took " + longest + " ms");
    }

    @Test
    void aWorkerThatBecomesSlowGetsOneJobFromEachBroker() {
        pollOften(200);
        var _ = poll(20_000);
        assertEquals(2, poll(20_000).getSum());
    }

    @ParameterizedTest
    @ValueSource(longs = {300, 1_500})
    void aBurstAfterBacklogsOfSingleBrokersEndsWithinAHandoversWait(long jobMillis) {
        for (WorkerPace alone : brokers) {
            for (int i = 0; i < 10; i++) {
                var _ = poll(List.of(alone), jobMillis);
            }
            var _ = alone.maxJobs(nanos, lock); // a fetch that finds no job
        }
        nanos += Duration.ofSeconds(5).toNanos();
        long millis = poll(jobMillis).getSum() * jobMillis;
        assertTrue(millis <= 3_750, "the poll took " + millis + " ms");
    }

    @ParameterizedTest
    @ValueSource(longs = {5, 20, 100, 300})
    void aRestartedBrokerGetsItsShareOfABusyWorker(long jobMillis) {
        pollOften(jobMillis);
        brokers.add(new WorkerPace());
        pollOften(jobMillis);
        LongSummaryStatistics jobs = poll(jobMillis);
        assertTrue(jobs.getMax() <= 3 * jobs.getMin(), jobs.toString());
    }

    @ParameterizedTest
    @ValueSource(longs = {2_500, 5_000, 20_000})
    void aWorkerThatRunsItsJobsInParallelGetsFullFetches(long roundMillis) {
        assertTrue(rounds(_ -> roundMillis).getLast() >= 500);
    }

    @ParameterizedTest
    @ValueSource(longs = {2_500, 5_000, 20_000})
    void aWorkerThatRunsSlowJobsOneByOneIsRarelyProbed(long jobMillis) {
        List<Long> jobs = rounds(count -> count * jobMillis);
        assertEquals(2, Collections.max(jobs));
        assertTrue(Collections.frequency(jobs, 2L) <= 3, jobs.toString());
    }

    @Test
    void aFetchBeforeTheAcknowledgementDoesNotLookLikeAFastWorker() {
        WorkerPace pace = new WorkerPace();
        for (int i = 0; i < 10; i++) {
            assertEquals(1, pace.maxJobsOfPoll(i, lock, true));
            pace.took(1, i, true);
        }
    }

    /** The jobs in each round of a worker with one broker. */
    private List<Long> rounds(LongUnaryOperator millisOfJobs) {
        WorkerPace pace = new WorkerPace();
        List<Long> rounds = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            rounds.add(Math.min(500, pace.maxJobsOfPoll(nanos, lock, true)));
            pace.took(rounds.getLast(), nanos, true);
            nanos += Duration.ofMillis(millisOfJobs.applyAsLong(rounds.getLast()))
                    .toNanos();
            pace.acknowledged(nanos);
        }
        return rounds;
    }

    private void pollOften(long jobMillis) {
        for (int i = 0; i < 100; i++) {
            var _ = poll(jobMillis);
        }
    }

    private LongSummaryStatistics poll(long jobMillis) {
        return poll(brokers, jobMillis);
    }

    /** Returns the jobs from each broker. */
    private LongSummaryStatistics poll(List<WorkerPace> withJobs, long jobMillis) {
        LongSummaryStatistics all = new LongSummaryStatistics();
        for (WorkerPace pace : withJobs) {
            long jobs = pace.maxJobs(nanos, lock);
            pace.took(jobs, nanos, false);
            all.accept(jobs);
        }
        nanos += Duration.ofMillis(all.getSum() * jobMillis).toNanos();
        return all;
    }
}
