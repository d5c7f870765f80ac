package io.gokafka.transport.kafka.api;

/** What the APIs remember of one connection's earlier requests. Safe for use by several threads. */
public record ClientHistory(RetryPace fetches, RetryPace memberships, OffsetOrigins offsets) {
    /** For a new connection. */
    public ClientHistory() {
        this(new RetryPace(), new RetryPace(), new OffsetOrigins());
    }
}
