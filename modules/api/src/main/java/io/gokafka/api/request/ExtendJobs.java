package io.gokafka.api.request;

import java.time.Duration;
import java.util.List;

/**
 * Extends the locks of {@linkplain ReceiveJobs received} jobs, whose receipts stay the same. A lock is never shortened, and an expired one
 * cannot be extended. An extension is durable on a majority of replicas before the response is sent. The request is safe to repeat.
 *
 * @param receipts at most {@link ReceiveJobs#MAX_JOBS}
 * @param lock how long the jobs stay locked from now, with the range and default of {@link ReceiveJobs#lock}
 */
public record ExtendJobs(String queue, List<String> receipts, Duration lock) implements Request<ExtendJobs.Result> {
    public ExtendJobs {
        receipts = List.copyOf(receipts);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The response.
     *
     * @param failures in request order; all other locks are extended
     */
    public record Result(List<ReceiptFailure> failures) implements Response {
        public Result {
            failures = List.copyOf(failures);
        }
    }
}
