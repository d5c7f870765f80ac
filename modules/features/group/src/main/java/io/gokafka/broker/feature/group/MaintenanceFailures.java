package io.gokafka.broker.feature.group;

import io.gokafka.broker.coordinator.CoordinatorErrors;
import io.gokafka.broker.text.Printable;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps a persistent failure in one group's maintenance from blocking the others. Each failure is logged once, although the work is retried
 * indefinitely.
 *
 * <p>Threading: thread-safe.
 */
final class MaintenanceFailures {
    private static final System.Logger LOG = System.getLogger(MaintenanceFailures.class.getName());

    private final Map<String, String> said = new ConcurrentHashMap<>();

    /** Propagates a retriable failure, so that the whole run is repeated soon, and logs any other. */
    CompletableFuture<Void> watch(String group, CompletableFuture<Void> work) {
        return work.exceptionallyCompose(failure -> {
            Throwable cause = CoordinatorErrors.cause(failure);
            if (CoordinatorErrors.isRetriable(cause)) {
                return CompletableFuture.failedFuture(cause);
            }
            String why = cause.toString();
            if (!why.equals(said.put(group, why))) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Maintenance of group {0} failed: {1}",
                        Printable.text(group),
                        why);
            }
            return CompletableFuture.completedFuture(null);
        });
    }

    void forget() {
        said.clear();
    }
}
