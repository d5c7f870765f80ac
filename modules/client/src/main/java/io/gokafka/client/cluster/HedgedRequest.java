package io.gokafka.client.cluster;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends the same request to one broker after another, moving on as soon as one fails or is slow, and takes the first response. A dead
 * broker therefore costs a tenth of a second rather than a timeout.
 */
final class HedgedRequest {
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Connections connections;
    private final Duration timeout;

    HedgedRequest(Connections connections, Duration timeout) {
        this.connections = connections;
        this.timeout = timeout;
    }

    private record Answer<R>(
            HostPort address, @Nullable R result, @Nullable RequestException failure) {}

    /**
     * Returns the first response.
     *
     * @throws RequestException with code {@code UNAVAILABLE} and each broker's failure if none responded, or with another code if a broker
     *     returned a non-retriable error
     */
    <R extends Response> R ask(Request<R> request, List<HostPort> addresses) {
        BlockingQueue<Answer<R>> answers = new LinkedBlockingQueue<>();
        List<String> failures = new ArrayList<>();
        List<RequestException> otherProtocols = new ArrayList<>();
        Deadline deadline = Deadline.in(timeout.plusSeconds(1)); // each attempt has its own, earlier timeout
        for (int asked = 0; failures.size() < addresses.size() && !deadline.passed(); ) {
            if (asked < addresses.size()) {
                submit(request, addresses.get(asked++), answers);
            }
            Answer<R> answer = next(answers, asked < addresses.size() ? SLOW_NANOS : deadline.remainingNanos());
            if (answer != null && answer.result() != null) {
                return answer.result();
            }
            if (answer != null && answer.failure() != null) {
                if (answer.failure().code() == ErrorCode.UNSUPPORTED) {
                    otherProtocols.add(answer.failure()); // another program's port, perhaps one of several addresses
                } else if (!answer.failure().code().isRetriable()) {
                    throw answer.failure(); // the others would say the same
                }
                failures.add(answer.address() + ": " + answer.failure().getMessage());
            }
        }
        if (!otherProtocols.isEmpty() && otherProtocols.size() == addresses.size()) {
            throw otherProtocols.getFirst();
        }
        String found = failures.isEmpty()
                ? addresses + " did not respond within " + timeout.toMillis() + " ms"
                : String.join("; ", failures);
        throw new RequestException(ErrorCode.UNAVAILABLE, "no broker responded: " + found);
    }

    private <R extends Response> void submit(Request<R> request, HostPort address, BlockingQueue<Answer<R>> answers) {
        // Uses a separate thread, because connecting may block.
        Thread.startVirtualThread(() -> {
            CompletableFuture<R> future = connections.send(address, request, timeout);
            var _ = future.whenComplete((result, failure) -> answers.add(
                    new Answer<>(address, result, failure == null ? null : Blocking.asRequestException(failure))));
        });
    }

    private static <R> @Nullable Answer<R> next(BlockingQueue<Answer<R>> answers, long nanos) {
        try {
            return answers.poll(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            throw Blocking.interrupted("metadata");
        }
    }
}
