package io.gokafka.common.port;

import io.gokafka.api.access.Quotas;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExtendJobs;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.security.QuotaType;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Enforces quotas for protocols that cannot tell a client to wait, by blocking in {@link #submit} until the client is within them.
 *
 * <p>It blocks for at most two seconds, because the request holds memory in the meantime, and fails with {@code OVERLOADED} if the wait
 * would be longer. A fetch holds no memory, so it waits as long as necessary. It also waits again if the client's other fetches have used
 * up the quota in the meantime, because an empty response would look like the end of the log.
 *
 * <p>A worker over its quota gets no new jobs, but can always extend and settle those that it holds.
 */
public record ThrottledRequests(Requests broker, Quotas quotas, Pause pause) implements Requests {
    static final int MAX_WAIT_MILLIS = 2000;

    /** Short enough for a worker to renew even the shortest lock in time. */
    private static final int MAX_SETTLEMENT_DELAY_MILLIS = (int) ReceiveJobs.MIN_LOCK.toMillis() / 4;

    /** Fetches that have waited together all get records while the debt is below this, so that none of them starves. */
    private static final int DEBT_AFTER_A_WAIT_MILLIS = 10_000;

    /** How a request waits for its quota. A caller that holds something scarce can release it in the meantime. */
    public interface Pause {
        /**
         * Blocks for at least the given positive time, or rejects the request with a {@link RequestException}. May be called on any virtual
         * thread.
         */
        void await(Duration time) throws InterruptedException;
    }

    /** Creates a throttle that sleeps while a request waits. */
    public ThrottledRequests(Requests broker, Quotas quotas) {
        this(broker, quotas, Thread::sleep);
    }

    @Override
    @SuppressWarnings("unchecked") // a fetch's response is always its own result type
    public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext client) {
        try {
            if (request instanceof Fetch fetch) {
                return (CompletableFuture<R>) fetch(fetch, client);
            }
            if (request instanceof ShareFetch fetch) {
                return (CompletableFuture<R>) shareFetch(fetch, client);
            }
            if (request instanceof ReceiveJobs receive) {
                return (CompletableFuture<R>) new ThrottledReceive(broker, quotas, receive, client).start();
            }
            if (request instanceof SettleJobs || request instanceof ExtendJobs) {
                return submitThenWait(request, client);
            }
            int millis = reserve(client, QuotaType.REQUEST_PERCENTAGE, 1);
            if (request instanceof Produce produce) {
                millis = Math.max(
                        millis,
                        reserve(
                                client,
                                QuotaType.PRODUCER_BYTE_RATE,
                                produce.batch().sizeInBytes()));
            } else if (isMutation(request)) {
                // The broker records the number of partitions, since only it knows that number.
                millis = Math.max(millis, reserve(client, QuotaType.CONTROLLER_MUTATION_RATE, 0));
            }
            sleep(millis);
        } catch (RequestException e) {
            return CompletableFuture.failedFuture(e);
        }
        return broker.submit(request, client);
    }

    /** Delaying the request would let locks expire, so only its response is delayed, and later receives pay the rest of the debt. */
    private <R extends Response> CompletableFuture<R> submitThenWait(Request<R> request, RequestContext client) {
        int millis = quotas.reserve(client, QuotaType.REQUEST_PERCENTAGE, 1, Integer.MAX_VALUE);
        CompletableFuture<R> response = broker.submit(request, client);
        sleep(Math.min(millis, MAX_SETTLEMENT_DELAY_MILLIS));
        return response;
    }

    /**
     * Charges one request that produces several batches, and returns the broker without quotas for sending them.
     *
     * @throws RequestException {@code OVERLOADED} if the client would have to wait too long
     */
    public Requests prepayProduce(RequestContext client, long bytes) {
        int millis = reserve(client, QuotaType.REQUEST_PERCENTAGE, 1);
        sleep(Math.max(millis, reserve(client, QuotaType.PRODUCER_BYTE_RATE, bytes)));
        return broker;
    }

    private static boolean isMutation(Request<?> request) {
        return request instanceof DeleteTopic
                || (request instanceof CreateTopic topic && !topic.validateOnly())
                || (request instanceof CreatePartitions more && !more.validateOnly());
    }

    private int reserve(RequestContext client, QuotaType type, long amount) {
        int millis = quotas.reserve(client, type, amount, MAX_WAIT_MILLIS);
        if (millis > MAX_WAIT_MILLIS) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "the client exceeded its quota and is throttled for " + millis + " ms (" + type.key()
                            + "); try again after that");
        }
        return millis;
    }

    private CompletableFuture<Fetch.Result> fetch(Fetch request, RequestContext client) {
        int waitMillis = quotas.use(client, QuotaType.CONSUMER_BYTE_RATE, 0);
        sleep(Math.max(waitMillis, quotas.reserve(client, QuotaType.REQUEST_PERCENTAGE, 1, Integer.MAX_VALUE)));
        CompletableFuture<Fetch.Result> read = broker.submit(request, client);
        if (quotas.rate(client, QuotaType.CONSUMER_BYTE_RATE).isEmpty()) {
            var _ = read.thenAccept(result -> quotas.use(client, QuotaType.CONSUMER_BYTE_RATE, bytes(result)));
            return read;
        }
        int allowedMillis = waitMillis > 0 ? DEBT_AFTER_A_WAIT_MILLIS : 0;
        CompletableFuture<Fetch.Result> answer = new CompletableFuture<>();
        forward(read, answer, result -> {
            if (quotas.reserve(client, QuotaType.CONSUMER_BYTE_RATE, bytes(result), allowedMillis) <= allowedMillis) {
                complete(answer, result);
                return;
            }
            result.close();
            Thread.startVirtualThread(() -> forward(submit(request, client), answer, again -> complete(answer, again)));
        });
        return answer;
    }

    /** Acquired records are locked, so the response is never delayed. Instead, the client's next fetch waits to pay for these bytes. */
    private CompletableFuture<ShareFetch.Result> shareFetch(ShareFetch request, RequestContext client) {
        int waitMillis = quotas.use(client, QuotaType.CONSUMER_BYTE_RATE, 0);
        sleep(Math.max(waitMillis, quotas.reserve(client, QuotaType.REQUEST_PERCENTAGE, 1, Integer.MAX_VALUE)));
        CompletableFuture<ShareFetch.Result> read = broker.submit(request, client);
        var _ = read.thenAccept(result -> quotas.use(
                client,
                QuotaType.CONSUMER_BYTE_RATE,
                result.partitions().stream()
                        .mapToLong(each -> each.records().size())
                        .sum()));
        return read;
    }

    /** Propagates a failure of the read to the response, and cancellation of the response back to the read. */
    private static void forward(
            CompletableFuture<Fetch.Result> read,
            CompletableFuture<Fetch.Result> answer,
            Consumer<Fetch.Result> onResult) {
        var _ = answer.whenComplete((_, _) -> read.cancel(true));
        var _ = read.whenComplete((result, fault) -> {
            if (fault != null) {
                answer.completeExceptionally(fault);
            } else {
                onResult.accept(result);
            }
        });
    }

    private static void complete(CompletableFuture<Fetch.Result> answer, Fetch.Result result) {
        if (!answer.complete(result)) {
            result.close();
        }
    }

    private static long bytes(Fetch.Result result) {
        return result.partitions().stream()
                .mapToLong(each -> each.records().size())
                .sum();
    }

    private void sleep(int millis) {
        try {
            if (millis > 0) {
                pause.await(Duration.ofMillis(millis));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new RequestException(ErrorCode.UNAVAILABLE, "the broker stopped processing the request");
        }
    }
}
