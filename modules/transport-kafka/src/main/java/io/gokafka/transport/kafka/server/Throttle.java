package io.gokafka.transport.kafka.server;

import io.gokafka.api.access.Quotas;
import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.Session;
import io.gokafka.transport.kafka.api.Login;
import io.gokafka.transport.kafka.api.SliceRecords;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Throttles one connection when its client exceeds a quota. The response is sent immediately with the throttle time, and no request is
 * accepted for that long (KIP-219). As in Kafka, a fetch that is over its quota gets a response without records.
 *
 * <p>Thread-safe.
 */
final class Throttle {
    /**
     * In bytes per second. Linux lets a receive buffer grow to 32 MiB, which a client with a higher quota can drain within its timeouts.
     */
    private static final double LOW_QUOTA = 2 << 20;

    /**
     * A fetch that has waited out an empty response gets records while the debt is below this. Otherwise faster connections could starve
     * it.
     */
    private static final int DEBT_AFTER_A_WAIT_MILLIS = 10_000;

    /** As in Kafka, a new connection waits at most this long for its address's quota. */
    private static final int CONNECTION_WAIT_MILLIS = 1000;

    /** The generated messages have no interface for this field. */
    private static final ClassValue<Optional<Method>> SETTERS = new ClassValue<>() {
        @Override
        protected Optional<Method> computeValue(Class<?> type) {
            return Arrays.stream(type.getMethods())
                    .filter(method -> method.getName().equals("setThrottleTimeMs"))
                    .findFirst();
        }
    };

    private final Quotas quotas;
    private final LongSupplier nanos;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicLong until;
    private volatile boolean wasOver;
    private @Nullable RequestContext newClient; // reader thread only
    private volatile boolean hasProduced;
    private volatile int pauseMillis;
    private boolean wasAnsweredEmpty; // writer thread only
    private final FirstRequests first;

    Throttle(Quotas quotas, LongSupplier nanos) {
        this.quotas = quotas;
        this.nanos = nanos;
        until = new AtomicLong(nanos.getAsLong());
        first = new FirstRequests(quotas);
    }

    /**
     * Counts the new connection, and waits until its address is within {@code connection_creation_rate}.
     *
     * @throws RequestException if that would take too long
     */
    void admit(String remote) throws InterruptedException {
        int millis = quotas.reserve(
                new RequestContext("", remote), QuotaType.CONNECTION_CREATION_RATE, 1, CONNECTION_WAIT_MILLIS);
        holdFor(Math.min(millis, CONNECTION_WAIT_MILLIS));
        await();
        if (millis > CONNECTION_WAIT_MILLIS) {
            throw new RequestException(
                    ErrorCode.OVERLOADED, "the IP address exceeded its connection_creation_rate quota");
        }
    }

    /** Called after a request is read, and must be followed by {@link #afterRequest}. Throws like {@link FirstRequests#begin}. */
    void beforeRequest(Frame frame, Login login, String remote) {
        holdFor(first.begin(frame, login, remote));
    }

    /** Called after the request has been dispatched to its API or dropped. */
    void afterRequest() {
        first.end();
    }

    /** Makes every subsequent response ask the client to pause for the given time. Requests are still read. */
    void askForPause(Duration time) {
        pauseMillis = (int) time.toMillis();
    }

    /** Whether the client has sent a Produce request. */
    boolean hasProduced() {
        return hasProduced;
    }

    /** Charges a request against the quotas. Returns a callback that charges the response and sets its throttle time. */
    Consumer<ApiMessage> count(ApiKeys key, short version, int bytes, RequestContext client) {
        if (key == ApiKeys.PRODUCE && !hasProduced) {
            hasProduced = true;
        }
        newClient = Login.isStep(key) && !hasProduced ? client : null;
        if (Login.isStep(key)) {
            return _ -> {};
        }
        int ofRequest = Math.max(
                use(client, QuotaType.REQUEST_PERCENTAGE, first.unreserved(QuotaType.REQUEST_PERCENTAGE, 1)),
                key == ApiKeys.PRODUCE
                        ? use(
                                client,
                                QuotaType.PRODUCER_BYTE_RATE,
                                first.unreserved(QuotaType.PRODUCER_BYTE_RATE, bytes))
                        : 0);
        return answer -> {
            int ofRecords = key == ApiKeys.FETCH ? countFetched(answer, client) : countAcquired(answer, client);
            int millis = Math.max(Math.max(ofRequest, pauseMillis), ofRecords);
            if (millis > 0 && key.messageType.responseSchemas()[version].get("throttle_time_ms") != null) {
                tell(answer, millis);
            }
        };
    }

    /** Acquired records are sent even over the quota, or the member would hold locks that it does not know about. */
    private int countAcquired(ApiMessage answer, RequestContext client) {
        if (!(answer instanceof ShareFetchResponseData fetched)) {
            return 0;
        }
        long bytes = fetched.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToLong(partition -> partition.records().sizeInBytes())
                .sum();
        return use(client, QuotaType.CONSUMER_BYTE_RATE, bytes);
    }

    private int countFetched(ApiMessage answer, RequestContext client) {
        int allowedMillis = wasAnsweredEmpty ? DEBT_AFTER_A_WAIT_MILLIS : 0;
        int bytes = SliceRecords.bytes(answer);
        boolean isOver = quotas.reserve(client, QuotaType.CONSUMER_BYTE_RATE, bytes, allowedMillis) > allowedMillis;
        wasAnsweredEmpty = isOver && bytes > 0;
        if (wasAnsweredEmpty) {
            SliceRecords.removeAll(answer);
        }
        return use(client, QuotaType.CONSUMER_BYTE_RATE, 0);
    }

    /**
     * Whether a client that has just identified itself has a low produce quota, so that its requests would time out in a large receive
     * buffer. False once the client has produced: the buffer may have grown by then, and Linux drops packets that do not fit in a smaller
     * one.
     */
    boolean needsSmallBuffer(Session session) {
        RequestContext known = newClient;
        if (known == null) {
            return false;
        }
        RequestContext client = new RequestContext(known.clientId(), known.remote(), BrokerProof.NONE, session);
        return quotas.rate(client, QuotaType.PRODUCER_BYTE_RATE).orElse(LOW_QUOTA) < LOW_QUOTA;
    }

    private int use(RequestContext client, QuotaType type, long amount) {
        int millis = quotas.use(client, type, amount);
        holdFor(millis);
        return millis;
    }

    private void holdFor(int millis) {
        if (millis > 0) {
            until.accumulateAndGet(nanos.getAsLong() + TimeUnit.MILLISECONDS.toNanos(millis), Math::max);
            wasOver = true;
        }
    }

    private static void tell(ApiMessage answer, int millis) {
        try {
            SETTERS.get(answer.getClass()).orElseThrow().invoke(answer, millis);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(answer.getClass() + " has no throttle time field", e);
        }
    }

    /** Waits until the throttle time has elapsed or the connection ends. */
    void await() throws InterruptedException {
        awaitAllBut(Duration.ZERO);
    }

    /** Waits until only {@code rest} of the throttle time remains, or the connection ends. */
    void awaitAllBut(Duration rest) throws InterruptedException {
        if (wasOver) {
            var _ = ended.await(until.get() - rest.toNanos() - nanos.getAsLong(), TimeUnit.NANOSECONDS);
        }
    }

    /** Whether at least this much throttle time remains. */
    boolean lasts(Duration time) {
        return wasOver && until.get() - nanos.getAsLong() >= time.toNanos();
    }

    /** Ends all current and future waits. */
    void end() {
        ended.countDown();
    }
}
