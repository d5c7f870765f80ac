package io.gokafka.api.request;

import java.util.List;

/**
 * Accepts, releases, rejects or returns {@linkplain ReceiveJobs received} jobs. Each settlement succeeds or fails by itself, and a
 * successful one is durable on a majority of replicas. The request is safe to repeat: a receipt's first settlement stands, and repeating it
 * succeeds until the job is redelivered.
 *
 * @param settlements at most {@link ReceiveJobs#MAX_JOBS}
 */
public record SettleJobs(String queue, List<Settlement> settlements) implements Request<SettleJobs.Result> {
    public SettleJobs {
        settlements = List.copyOf(settlements);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The response.
     *
     * @param failures in request order; all other jobs are settled
     */
    public record Result(List<ReceiptFailure> failures) implements Response {
        public Result {
            failures = List.copyOf(failures);
        }
    }
}
