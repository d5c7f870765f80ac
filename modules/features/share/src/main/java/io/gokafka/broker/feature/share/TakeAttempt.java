package io.gokafka.broker.feature.share;

import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Job;
import io.gokafka.api.request.RequestException;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One {@link JobRequests.Take} on a leader. Its partitions take turns, and one that fails does not keep jobs from the others. Confined to
 * the thread that runs it.
 */
final class TakeAttempt {
    /** How long a take that finds no job waits for queues that are being loaded. */
    private static final Duration LOAD_WAIT = Duration.ofSeconds(3);

    /** Work that yields no job, such as a download from tiered storage, must not make the caller spin. */
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final ShareServices services;
    private final JobRequests.Take request;
    private final List<ShareQueue> open = new ArrayList<>();
    private final List<JobDelivery> deliveries = new ArrayList<>();
    private @Nullable Failure failure;
    private int count;
    private int bytes;

    TakeAttempt(ShareServices services, JobRequests.Take request) {
        this.services = services;
        this.request = request;
    }

    /**
     * Takes jobs from the queues in order.
     *
     * @throws RequestException a partition's failure, if there are no jobs
     */
    JobRequests.Taken run(List<CompletableFuture<ShareQueue>> queues) throws InterruptedException {
        List<Job> jobs;
        try {
            acquire(queues);
            jobs = jobs();
        } finally {
            deliveries.forEach(JobDelivery::close);
        }
        if (jobs.isEmpty() && failure != null) {
            throw failure.toException();
        }
        boolean hasMore = open.size() < queues.size() || open.stream().anyMatch(queue -> queue.nanosUntilWork() == 0);
        if (jobs.isEmpty() && hasMore) {
            Thread.sleep(PAUSE);
        }
        return new JobRequests.Taken(jobs, hasMore);
    }

    private void acquire(List<CompletableFuture<ShareQueue>> queues) throws InterruptedException {
        Map<Boolean, List<CompletableFuture<ShareQueue>>> byReadiness =
                queues.stream().collect(Collectors.partitioningBy(CompletableFuture::isDone));
        for (CompletableFuture<ShareQueue> queue : byReadiness.getOrDefault(true, List.of())) {
            acquire(queue, Duration.ZERO);
        }
        Deadline loaded = Deadline.in(count == 0 ? LOAD_WAIT : Duration.ZERO);
        for (CompletableFuture<ShareQueue> queue : byReadiness.getOrDefault(false, List.of())) {
            acquire(queue, loaded.remaining());
        }
    }

    private void acquire(CompletableFuture<ShareQueue> loading, Duration wait) throws InterruptedException {
        try {
            ShareQueue queue = services.kernel().caller().await(loading, wait);
            open.add(queue);
            if (count < request.maxJobs()
                    && (count == 0 || bytes < request.maxBytes())
                    && queue.nanosUntilWork() == 0) {
                JobDelivery delivery = new JobDelivery(services, queue, request.maxJobs() - count, request.lock());
                deliveries.add(delivery);
                delivery.acquire(request.maxBytes() - bytes, count == 0);
                count += delivery.count();
                bytes += delivery.bytes();
            }
        } catch (RuntimeException e) {
            failure = services.failureOf(e);
        }
    }

    private List<Job> jobs() throws InterruptedException {
        List<Job> jobs = new ArrayList<>();
        for (JobDelivery delivery : deliveries) {
            try {
                jobs.addAll(delivery.jobs());
            } catch (RequestException e) {
                failure = JobLeader.forWorker(e.failure());
            }
        }
        return jobs;
    }
}
