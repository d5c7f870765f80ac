package io.gokafka.simulation.cluster;

import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.kafka.Application;
import java.time.Duration;
import java.util.List;

/** Judges how long each service of the clients goes without a success. For the operator's thread. */
final class ClientWaits {
    private static final Duration LOOK = Duration.ofMillis(100);

    private final List<List<Application>> services;

    /** @param services each list is served when one of its applications is */
    ClientWaits(List<List<Application>> services) {
        this.services = services;
    }

    boolean areAllServed() {
        return services.stream().allMatch(service -> Workload.successes(service) > 0);
    }

    /**
     * Lets time pass.
     *
     * @param bound includes the applications' own pauses of up to a second
     * @throws Violation when a service waits longer than the bound
     */
    void watch(String fault, Duration time, Duration bound) throws InterruptedException {
        long start = System.nanoTime();
        long[] successes = services.stream().mapToLong(Workload::successes).toArray();
        long[] servedAt = services.stream().mapToLong(_ -> start).toArray();
        while (System.nanoTime() - start < time.toNanos()) {
            Thread.sleep(LOOK);
            for (int i = 0; i < successes.length; i++) {
                long now = Workload.successes(services.get(i));
                if (now > successes[i]) {
                    successes[i] = now;
                    servedAt[i] = System.nanoTime();
                } else if (System.nanoTime() - servedAt[i] > bound.toNanos()) {
                    throw new Violation(
                            services.get(i) + " waited for more than " + bound.toSeconds() + " s during " + fault);
                }
            }
        }
    }
}
