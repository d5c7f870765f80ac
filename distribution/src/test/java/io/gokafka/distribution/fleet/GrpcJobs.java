package io.gokafka.distribution.fleet;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ReceiptFailure;
import io.gokafka.api.request.Settlement;
import io.gokafka.client.Queues;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The Java client, which fails over between brokers by itself. */
record GrpcJobs(Queues queues, String queue) implements JobApi {
    @Override
    public Optional<Held> receive(Duration wait) {
        return queues.receive(queue, 1, wait).stream()
                .findFirst()
                .map(job -> new Held(
                        job.receipt(),
                        Task.parse(Objects.requireNonNull(job.record().valueText())),
                        job.deliveryCount()));
    }

    @Override
    public void extend(Held job) {
        check(job, queues.extend(queue, List.of(job.receipt()), Duration.ZERO));
    }

    @Override
    public void accept(Held job) {
        check(job, queues.settle(queue, List.of(new Settlement(job.receipt(), Settlement.Outcome.ACCEPT, ""))));
    }

    /** A lost lock is no failure of the worker. The job then runs again, which the test judges. */
    private static void check(Held job, List<ReceiptFailure> failures) {
        for (ReceiptFailure each : failures) {
            if (each.failure().code() != ErrorCode.INVALID_RECORD_STATE) {
                throw new AssertionError(job + ": " + each.failure());
            }
        }
    }
}
