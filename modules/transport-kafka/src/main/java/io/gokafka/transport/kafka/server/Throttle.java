package io.gokafka.transport.kafka.server;

import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.Quotas;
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
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Holds one connection back when its client is over a quota. The answer goes out at once and says for how long; for that time no request
 * is taken (KIP-219).
 *
 * <p>Safe for use by several threads.
 */
final class Throttle {
    /** Bytes a second. Linux lets a receive buffer grow to 32 MiB, which a client with a higher quota works off within its time-outs. */
    private static final double LOW_QUOTA = 2 << 20;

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
    private @Nullable RequestContext newClient; // the reader's
    private boolean hasProduced; // the reader's

    Throttle(Quotas quotas, LongSupplier nanos) {
        this.quotas = quotas;
        this.nanos = nanos;
        until = new AtomicLong(nanos.getAsLong());
    }

    /** Counts a request; returns what counts its answer, and writes the time into it. */
    Consumer<ApiMessage> count(ApiKeys key, short version, int bytes, RequestContext client) {
        hasProduced |= key == ApiKeys.PRODUCE;
        newClient = Login.isStep(key) && !hasProduced ? client : null;
        if (Login.isStep(key)) {
            return _ -> {};
        }
        int ofRequest = Math.max(
                use(client, QuotaType.REQUEST_PERCENTAGE, 1),
                key == ApiKeys.PRODUCE ? use(client, QuotaType.PRODUCER_BYTE_RATE, bytes) : 0);
        return answer -> {
            int millis = Math.max(
                    ofRequest,
                    key == ApiKeys.FETCH ? use(client, QuotaType.CONSUMER_BYTE_RATE, SliceRecords.bytes(answer)) : 0);
            if (millis > 0 && key.messageType.responseSchemas()[version].get("throttle_time_ms") != null) {
                tell(answer, millis);
            }
        };
    }

    /**
     * Whether a client that has just introduced itself has a low produce quota: its requests would time out in a large receive buffer. False
     * once the client has produced. The buffer may have grown by then, and Linux drops the packets that a smaller one has no room for.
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
        if (millis > 0) {
            until.accumulateAndGet(nanos.getAsLong() + TimeUnit.MILLISECONDS.toNanos(millis), Math::max);
            wasOver = true;
        }
        return millis;
    }

    private static void tell(ApiMessage answer, int millis) {
        try {
            SETTERS.get(answer.getClass()).orElseThrow().invoke(answer, millis);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(answer.getClass() + " takes no throttle time", e);
        }
    }

    /** Waits until the time is over, or the connection ends. */
    void await() throws InterruptedException {
        awaitAllBut(Duration.ZERO);
    }

    /** Waits until only so much of the time is left, or the connection ends. */
    void awaitAllBut(Duration rest) throws InterruptedException {
        if (wasOver) {
            var _ = ended.await(until.get() - rest.toNanos() - nanos.getAsLong(), TimeUnit.NANOSECONDS);
        }
    }

    /** Whether at least so much of the time is left. */
    boolean lasts(Duration time) {
        return wasOver && until.get() - nanos.getAsLong() >= time.toNanos();
    }

    /** Nobody waits any more. */
    void end() {
        ended.countDown();
    }
}
