package io.gokafka.api.request;

import java.time.Duration;
import java.util.List;

/**
 * Locks and returns jobs from any partition of a queue, waiting for a while if there are none. Needs no session or group membership. The
 * locks are durable on a majority of replicas before the response is sent, so they outlast a leader change.
 *
 * <p>A canceled request takes no job. If a response is lost, its jobs are redelivered when their locks expire. Fails with {@code
 * UNKNOWN_GROUP} if there is no such queue, and with {@code UNSUPPORTED} until all brokers support the request.
 *
 * @param queue a share group that lists its topics in {@code share.queue.topics}
 * @param maxJobs 1 to {@link #MAX_JOBS}. The response has fewer if no more are available right away, or if they exceed about 1 MiB
 * @param maxWait 0 to {@link #MAX_WAIT}
 * @param lock how long the jobs are locked, from {@link #MIN_LOCK} to {@link #MAX_LOCK}; zero for the queue's lock duration
 * @param settlements applied first, as in {@link SettleJobs}, which saves a request per job. If one fails, no job is received
 */
public record ReceiveJobs(String queue, int maxJobs, Duration maxWait, Duration lock, List<Settlement> settlements)
        implements Request<ReceiveJobs.Result> {
    /** The maximum number of jobs or receipts in one request. */
    public static final int MAX_JOBS = 1000;

    /** The longest wait. */
    public static final Duration MAX_WAIT = Duration.ofMinutes(1);

    /** The shortest lock. */
    public static final Duration MIN_LOCK = Duration.ofSeconds(1);

    /** The longest lock that one request can ask for. {@link ExtendJobs} can be repeated indefinitely. */
    public static final Duration MAX_LOCK = Duration.ofHours(12);

    public ReceiveJobs {
        settlements = List.copyOf(settlements);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The response.
     *
     * @param jobs empty if the wait ended without one
     * @param failures the settlements that failed
     */
    public record Result(List<Job> jobs, List<ReceiptFailure> failures) implements Response {
        public Result {
            jobs = List.copyOf(jobs);
            failures = List.copyOf(failures);
        }
    }
}
