package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.source.SourceException;
import io.gokafka.common.time.Deadline;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** A pool of connections to a source's brokers. Thread-safe, and holds no lock during I/O. */
final class Connections implements AutoCloseable {
    private static final int MAX_IDLE_PER_BROKER = 4;

    /** How long a connection failure is cached, so that a wrong password does not flood the source. */
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(1);

    private static final Duration AFTER_NO_ANSWER = Duration.ofMillis(100);

    /** A sequence of requests on one connection. They are read-only, so they can be retried. */
    interface Exchange<T> {
        T run(BrokerConnection connection) throws IOException;
    }

    private record Failure(SourceException why, Deadline until) {}

    private record Expected(String clusterId, SourceException.Reason otherwise) {}

    private final AtomicReference<@Nullable Expected> expected = new AtomicReference<>();
    private final ConnectionSettings settings;
    private final Set<BrokerConnection> all = new HashSet<>();
    private final List<BrokerConnection> idle = new ArrayList<>();
    private final Map<HostPort, Failure> failures = new HashMap<>();
    private boolean closed;

    Connections(ConnectionSettings settings) {
        this.settings = settings;
    }

    ConnectionSettings settings() {
        return settings;
    }

    /**
     * Rejects brokers of any other cluster from now on. An address may have been reassigned to another cluster, whose topics and ACLs would
     * be mistaken for the source's. Only the first call has an effect.
     *
     * @return the ID passed to the first call
     */
    String expect(String clusterId, SourceException.Reason otherwise) {
        Expected earlier = expected.compareAndExchange(null, new Expected(clusterId, otherwise));
        return earlier == null ? clusterId : earlier.clusterId();
    }

    /** Throws {@link SourceException}. */
    <Q extends ApiMessage, R extends ApiMessage> R call(HostPort broker, ReadRequest<Q, R> kind, Q request) {
        return use(broker, connection -> connection.call(kind, request));
    }

    /** Throws {@link SourceException}. */
    <T> T use(HostPort broker, Exchange<T> exchange) {
        try {
            Optional<BrokerConnection> used = takeIdle(broker);
            if (used.isPresent()) {
                try {
                    return run(used.get(), exchange);
                } catch (SocketTimeoutException | Wire.TooLarge | Wire.Malformed e) {
                    throw e;
                } catch (IOException _) {
                    // The broker may have closed the idle connection, so retry on a new one.
                }
            }
            return run(connect(broker), exchange);
        } catch (IOException e) {
            throw SourceErrors.of(e, broker, settings);
        }
    }

    private <T> T run(BrokerConnection connection, Exchange<T> exchange) throws IOException {
        boolean isUsable = false;
        try {
            checkCluster(connection);
            try {
                T result = exchange.run(connection);
                isUsable = true;
                return result;
            } catch (SourceException e) {
                isUsable = true; // the response was read in full
                throw e;
            }
        } finally {
            release(connection, isUsable);
        }
    }

    private void checkCluster(BrokerConnection connection) throws IOException {
        Expected wanted = expected.get();
        if (wanted == null) {
            return;
        }
        String actual = connection.clusterId();
        if (!actual.equals(wanted.clusterId())) {
            throw actual.isEmpty()
                    ? new SourceException.NoAnswer("source broker " + connection.address()
                            + " has not reported a cluster ID yet; it may still be starting")
                    : new SourceException.Refused(
                            wanted.otherwise(),
                            "the link copies from cluster " + wanted.clusterId() + ", but "
                                    + connection.address() + " belongs to cluster " + actual
                                    + ": correct the address with 'gokafka links alter' or in the source's advertised.listeners");
        }
    }

    private BrokerConnection connect(HostPort broker) {
        BrokerConnection connection = create(broker);
        try {
            connection.open();
            return connection;
        } catch (IOException e) {
            throw failed(connection, SourceErrors.of(e, broker, settings));
        } catch (SourceException e) {
            throw failed(connection, e);
        } catch (RuntimeException e) { // from the password hashing pool or from TLS
            throw failed(
                    connection, new SourceException.NoAnswer("cannot connect to source broker " + broker + ": " + e));
        }
    }

    private synchronized BrokerConnection create(HostPort broker) {
        if (closed || Thread.currentThread().isInterrupted()) {
            throw new SourceException.NoAnswer("the connection to the source was closed locally");
        }
        failures.values().removeIf(failure -> failure.until().passed());
        Failure recent = failures.get(broker);
        if (recent != null) {
            throw recent.why();
        }
        BrokerConnection connection = new BrokerConnection(broker, settings);
        all.add(connection);
        return connection;
    }

    private synchronized SourceException failed(BrokerConnection connection, SourceException why) {
        release(connection, false);
        Duration pause = why instanceof SourceException.Refused ? AFTER_REFUSAL : AFTER_NO_ANSWER;
        failures.put(connection.address(), new Failure(why, Deadline.in(pause)));
        return why;
    }

    private synchronized Optional<BrokerConnection> takeIdle(HostPort broker) {
        for (BrokerConnection expired :
                idle.stream().filter(BrokerConnection::isExpired).toList()) {
            idle.remove(expired);
            release(expired, false);
        }
        Optional<BrokerConnection> found = idle.reversed().stream()
                .filter(connection -> connection.address().equals(broker))
                .findFirst();
        found.ifPresent(idle::remove);
        return found;
    }

    private synchronized void release(BrokerConnection connection, boolean isUsable) {
        long others = idle.stream()
                .filter(other -> other.address().equals(connection.address()))
                .count();
        if (isUsable && !closed && others < MAX_IDLE_PER_BROKER) {
            idle.add(connection);
        } else {
            all.remove(connection);
            connection.close();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        all.forEach(BrokerConnection::close);
        all.clear();
        idle.clear();
    }
}
