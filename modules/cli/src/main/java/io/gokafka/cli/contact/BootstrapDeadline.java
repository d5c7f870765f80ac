package io.gokafka.cli.contact;

import java.time.Duration;
import java.util.Optional;

/** Decides when to give up looking for a bootstrap broker. All times are relative to the start of the search. Not thread-safe. */
final class BootstrapDeadline {
    /** Including JVM startup, a command whose connections are refused exits within two seconds. */
    static final Duration REFUSED = Duration.ofMillis(800);

    /** A script must not hang forever on a process that never listens. */
    static final Duration STARTING = Duration.ofMinutes(5);

    private final Optional<Duration> asked;
    private final Duration usual;
    private Duration lastSeenStarting = Duration.ZERO;

    BootstrapDeadline(Optional<Duration> asked, Duration usual) {
        this.asked = asked;
        this.usual = usual;
    }

    /**
     * Whether to give up now.
     *
     * @param isRefused whether every address has refused the connection
     * @param hasProcess whether a local process is expected to listen on one of the addresses
     */
    boolean isOver(Duration now, boolean isRefused, boolean hasProcess) {
        if (asked.isPresent()) {
            return now.compareTo(asked.get()) >= 0;
        }
        if (isRefused && hasProcess) {
            lastSeenStarting = now;
            return now.compareTo(STARTING) >= 0;
        }
        return now.minus(lastSeenStarting).compareTo(isRefused ? REFUSED : usual) >= 0;
    }
}
