package io.gokafka.broker.http;

import io.gokafka.api.config.FileDescriptors;
import java.time.Duration;

/** Bounds of the status server: what goes beyond them costs the peer its connection. */
final class HttpLimits {
    /** A request's first line and headers. */
    static final int MAX_HEAD_BYTES = 16 << 10;

    /** What is read and thrown away of a refused request, so that its sender gets to read the refusal. */
    static final int MAX_DRAINED_BYTES = 64 << 20;

    /** Room for a record of 1 MiB, with the escapes of JSON. */
    static final int MAX_BODY_BYTES = 2 << 20;

    /** What large answers may hold together while their clients take them. */
    static final int ANSWER_MEBIBYTES = 64;

    static final int MAX_HEADERS = 64;

    /** At this limit a new connection replaces the oldest one without a request. If all have a request, the new one is closed. */
    static final int MAX_CONNECTIONS = 256;

    /** Until a request has been read. */
    static final Duration REQUEST_TIME = Duration.ofSeconds(5);

    /** Until an answer has been taken. */
    static final Duration ANSWER_TIME = Duration.ofSeconds(10);

    private HttpLimits() {}

    /** Fewer connections where the process may open few files, which its logs need. */
    static int connections() {
        return FileDescriptors.share(MAX_CONNECTIONS, 8, 8);
    }
}
