package io.gokafka.api.security;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A broker behind quotas, for protocols that cannot tell a client to wait: {@link #submit} blocks until the client is within them.
 *
 * <p>It blocks for two seconds at most, as the request holds memory meanwhile. A request that would have to wait longer fails with {@code
 * OVERLOADED}. A fetch holds none, and waits as long as it takes.
 */
public record ThrottledRequests(Requests broker, Quotas quotas) implements Requests {
    private static final int LONGEST_WAIT_MILLIS = 2000;

    @Override
    public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext client) {
        try {
            awaitTurn(request, client);
        } catch (RequestException e) {
            return CompletableFuture.failedFuture(e);
        }
        quotas.use(client, QuotaType.REQUEST_PERCENTAGE, 1);
        if (request instanceof Produce produce) {
            quotas.use(client, QuotaType.PRODUCER_BYTE_RATE, produce.batch().sizeInBytes());
        }
        CompletableFuture<R> answer = broker.submit(request, client);
        if (request instanceof Fetch) {
            var _ = answer.thenAccept(read -> quotas.use(
                    client,
                    QuotaType.CONSUMER_BYTE_RATE,
                    ((Fetch.Result) read)
                            .partitions().stream()
                                    .mapToLong(each -> each.records().size())
                                    .sum()));
        }
        return answer;
    }

    private void awaitTurn(Request<?> request, RequestContext client) {
        int millis = Math.max(
                quotas.use(client, QuotaType.REQUEST_PERCENTAGE, 0),
                switch (request) {
                    case Produce _ -> quotas.use(client, QuotaType.PRODUCER_BYTE_RATE, 0);
                    case Fetch _ -> quotas.use(client, QuotaType.CONSUMER_BYTE_RATE, 0);
                    default -> 0;
                });
        if (millis > LONGEST_WAIT_MILLIS && !(request instanceof Fetch)) {
            throw new RequestException(
                    ErrorCode.OVERLOADED, "the client is over its quota for " + millis + " ms; try again then");
        }
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new RequestException(ErrorCode.UNAVAILABLE, "the broker stopped working on the request");
        }
    }
}
