package io.gokafka.transport.kafka.server;

import io.gokafka.api.access.Quotas;
import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.Session;
import io.gokafka.transport.kafka.api.Login;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * Makes a new connection wait out its client's quota debt, so that reconnecting cannot evade a quota. The {@link Throttle} delays later
 * requests before they are read, but the first request and the first Produce request must be read to learn the client ID. Each of those two
 * therefore reserves its share of the quota, and waits in memory for its turn.
 *
 * <p>Confined to the connection's reader thread.
 */
final class FirstRequests {
    /** Shorter than client timeouts. A request that the client has abandoned would take the turn of its next one. */
    private static final int MAX_WAIT_MILLIS = 20_000;

    /** The process-wide limit on the bytes of waiting requests. */
    private static final Semaphore ROOM = new Semaphore(16 << 20);

    private static final int CLIENT_ID_AT = 8;

    private final Quotas quotas;
    private final Set<QuotaType> seen = EnumSet.noneOf(QuotaType.class);
    private final Map<QuotaType, Integer> reserved = new EnumMap<>(QuotaType.class);
    private @Nullable RequestContext client;
    private int heldBytes;

    FirstRequests(Quotas quotas) {
        this.quotas = quotas;
    }

    /**
     * Reserves a request's share of the quota if it is a first request. Must be followed by {@link #end}.
     *
     * @return how long the request must wait, in milliseconds
     * @throws RequestException if the request cannot wait that long. The connection is then closed, and the client retries
     */
    int begin(Frame frame, Login login, String remote) {
        ApiKeys key = frame.api().key();
        if (Login.isStep(key) || login.session().isEmpty()) {
            return 0;
        }
        boolean isFirst = seen.add(QuotaType.REQUEST_PERCENTAGE);
        boolean isFirstProduce = key == ApiKeys.PRODUCE && seen.add(QuotaType.PRODUCER_BYTE_RATE);
        if (!isFirst && !isFirstProduce) {
            return 0;
        }
        RequestContext caller = new RequestContext(
                clientId(frame.bytes()),
                remote,
                BrokerProof.NONE,
                login.session().orElse(Session.ANONYMOUS));
        client = caller;
        int bytes = frame.bytes().limit();
        heldBytes = ROOM.tryAcquire(bytes) ? bytes : 0;
        return Math.max(
                isFirst ? reserve(caller, QuotaType.REQUEST_PERCENTAGE, 1) : 0,
                isFirstProduce ? reserve(caller, QuotaType.PRODUCER_BYTE_RATE, bytes) : 0);
    }

    private int reserve(RequestContext caller, QuotaType type, int amount) {
        int longest = heldBytes > 0 ? MAX_WAIT_MILLIS : 0;
        int millis = quotas.reserve(caller, type, amount, longest);
        if (millis > longest) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "the client exceeded its " + type.key() + " quota and is throttled for " + millis + " ms");
        }
        reserved.put(type, amount);
        return millis;
    }

    /** The part of an executed request's usage that has not been charged yet. */
    int unreserved(QuotaType type, int amount) {
        return reserved.remove(type) == null ? amount : 0;
    }

    /** Ends the wait. If the request was not executed, its reservation is refunded. */
    void end() {
        RequestContext caller = client;
        if (caller != null) {
            reserved.forEach((type, amount) -> quotas.use(caller, type, -amount));
            reserved.clear();
            ROOM.release(heldBytes);
            heldBytes = 0;
            client = null;
        }
    }

    /** Tolerates a truncated header, which the {@link Dispatcher} rejects later. */
    private static String clientId(ByteBuffer request) {
        int start = CLIENT_ID_AT + Short.BYTES;
        int length = request.limit() < start ? 0 : request.getShort(CLIENT_ID_AT);
        byte[] id = new byte[Math.max(0, Math.min(length, request.limit() - start))];
        if (id.length > 0) {
            request.get(start, id);
        }
        return new String(id, StandardCharsets.UTF_8);
    }
}
