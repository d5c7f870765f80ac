package io.gokafka.broker.http;

import io.gokafka.api.config.FileDescriptors;
import io.gokafka.api.config.HeapScale;
import io.gokafka.api.security.PortLimits;
import java.time.Duration;

/** The bounds of the HTTP port. {@link PortLimits} has those that all ports share. */
final class HttpLimits {
    /** The setting of the port that every broker has. */
    static final String SETTING = "http-addr";

    /** A request's first line and headers: the largest token, and 16 KiB for the rest. */
    static final int MAX_HEAD_BYTES = PortLimits.TOKEN_BYTES + (16 << 10);

    static final int MAX_HEADERS = 64;

    /** Room for a record of 1 MiB, with the escapes of JSON. */
    static final int MAX_BODY_BYTES = 2 << 20;

    /** A body or an answer up to this size counts against no budget of memory. */
    static final int SMALL_BYTES = 32 << 10;

    /** What larger bodies may hold together. */
    static final int BODIES_BYTES = HeapScale.HEAP.shrink(32 << 20);

    /** What larger answers may hold together while their clients take them. */
    static final int ANSWERS_BYTES = HeapScale.HEAP.shrink(64 << 20);

    /** What is read and thrown away of a refused body, so that its sender gets to read the refusal. */
    static final int MAX_DRAINED_BYTES = 64 << 20;

    /** Connections that have logged in, or have sent a request that needs no login. Health probes do not count. */
    static final int MAX_CONNECTIONS = Math.min(256, HeapScale.HEAP.scale(600));

    /** For a TLS handshake, and again for the head of a request, until the connection has logged in. */
    static final Duration HEAD_TIME = Duration.ofSeconds(5);

    /** From an answer to the end of the next request's head, after a login. */
    static final Duration KEEP_ALIVE_TIME = Duration.ofSeconds(60);

    /** For sending a body, and again for taking an answer. */
    static final Duration TRANSFER_TIME = Duration.ofSeconds(10);

    private HttpLimits() {}

    /** Fewer connections where the process may open few files, which its logs need. */
    static PortLimits ofPort(String setting) {
        return PortLimits.forClients(setting, FileDescriptors.share(MAX_CONNECTIONS, 8, 8));
    }
}
