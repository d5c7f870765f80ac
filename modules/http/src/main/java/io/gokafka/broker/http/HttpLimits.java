package io.gokafka.broker.http;

import io.gokafka.api.config.HeapScale;
import io.gokafka.common.file.FileDescriptors;
import io.gokafka.common.port.PortLimits;
import java.time.Duration;

/** The limits of the HTTP port. Those shared by all ports are in {@link PortLimits}. */
final class HttpLimits {
    /** The setting for the port that every broker has. */
    static final String SETTING = "http-addr";

    /** The limit on the request line and headers: the largest token, plus 16 KiB. */
    static final int MAX_HEAD_BYTES = PortLimits.TOKEN_BYTES + (16 << 10);

    static final int MAX_HEADERS = 64;

    /** Enough for a 1 MiB record with JSON escapes. */
    static final int MAX_BODY_BYTES = 2 << 20;

    /** Request and response bodies up to this size do not count against a memory budget. */
    static final int SMALL_BYTES = 32 << 10;

    /** A body of a known length up to this size is cheaper to read than to hand to another thread. */
    static final int CHEAP_BODY_BYTES = 8 << 10;

    /** The total memory for larger request bodies. */
    static final int BODIES_BYTES = HeapScale.HEAP.shrink(32 << 20);

    /** The total memory for larger responses that clients are still reading. */
    static final int ANSWERS_BYTES = HeapScale.HEAP.shrink(64 << 20);

    /** How much of a rejected body is read and discarded, so that its sender can read the error. */
    static final int MAX_DRAINED_BYTES = 64 << 20;

    /** The limit on connections that have logged in or sent a request that needs no login. Health probes do not count. */
    static final int MAX_CONNECTIONS = Math.min(256, HeapScale.HEAP.scale(600));

    /** The timeout for the TLS handshake, and again for each request head, until the connection has logged in. */
    static final Duration HEAD_TIME = Duration.ofSeconds(5);

    /** After a login, the time allowed from a response to the end of the next request head. */
    static final Duration KEEP_ALIVE_TIME = Duration.ofSeconds(60);

    /** The timeout for sending a request body, and again for reading the response. */
    static final Duration TRANSFER_TIME = Duration.ofSeconds(10);

    private HttpLimits() {}

    /** Allows fewer connections if the open file limit is low, because the logs need those descriptors. */
    static int toolConnections() {
        return FileDescriptors.share(MAX_CONNECTIONS, 8, 8);
    }

    static PortLimits ofPort(String setting, HttpProfile profile) {
        return PortLimits.forClients(setting, profile.connections());
    }
}
