package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.RequestException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongSupplier;

/**
 * The other brokers that do not serve yet. A starting broker takes part in Raft seconds before it answers requests, and clients must not be sent
 * there meanwhile.
 *
 * <p>Threading: safe for use by several threads. Only {@link #recheck} blocks.
 */
public final class StartingBrokers {
    /** Silence is no proof of a start, so a broker that Raft reaches is hidden for at most this time after the last sign. */
    static final Duration SIGN_LIFETIME = Duration.ofSeconds(10);

    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);

    /** Sends a request that only a serving broker answers. */
    interface Probe {
        /** Throws {@link RequestException} unless the broker answers in time. */
        void ask(BrokerId broker, Duration timeout) throws InterruptedException;
    }

    private final LongSupplier nanos;
    private final Map<BrokerId, Long> lastSigns = new ConcurrentHashMap<>();
    private final Map<BrokerId, CountDownLatch> probes = new ConcurrentHashMap<>();

    StartingBrokers(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Notes a sign that a broker does not serve: the broker says so, or is down. */
    public void notServing(BrokerId broker) {
        lastSigns.put(broker, nanos.getAsLong());
    }

    /** Notes that a broker serves. */
    public void serving(BrokerId broker) {
        lastSigns.remove(broker);
    }

    /** The reachable brokers without the starting brokers. */
    Set<BrokerId> servingAmong(Set<BrokerId> reachable) {
        if (lastSigns.isEmpty()) {
            return reachable;
        }
        long now = nanos.getAsLong();
        lastSigns.values().removeIf(sign -> now - sign > SIGN_LIFETIME.toNanos());
        Set<BrokerId> serving = new HashSet<>(reachable);
        serving.removeAll(lastSigns.keySet());
        return serving;
    }

    /** Asks the starting brokers, so that a broker is listed as soon as it is ready. Concurrent callers share one request to each broker. */
    void recheck(Set<BrokerId> reachable, Probe probe) throws InterruptedException {
        List<CountDownLatch> answers = lastSigns.keySet().stream()
                .filter(reachable::contains)
                .map(broker -> begin(broker, probe))
                .toList();
        for (CountDownLatch answer : answers) {
            answer.await();
        }
    }

    private CountDownLatch begin(BrokerId broker, Probe probe) {
        CountDownLatch done = new CountDownLatch(1);
        CountDownLatch running = probes.putIfAbsent(broker, done);
        if (running != null) {
            return running;
        }
        Thread.ofVirtual().name("probe-" + broker).start(() -> {
            try {
                probe.ask(broker, PROBE_TIMEOUT);
                serving(broker);
            } catch (RequestException | InterruptedException _) {
                // The broker still counts as starting.
            } finally {
                probes.remove(broker);
                done.countDown();
            }
        });
        return done;
    }
}
