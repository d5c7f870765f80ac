package io.gokafka.broker.feature.group;

import io.gokafka.api.request.RequestException;
import io.gokafka.broker.text.Printable;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What goes wrong when a group is looked after: it is no reason to leave the others alone, and it is said once, for it is tried again and
 * again.
 *
 * <p>Threading: safe for use by several threads.
 */
final class Troubles {
    private static final System.Logger LOG = System.getLogger(Troubles.class.getName());

    private final Map<String, String> said = new ConcurrentHashMap<>();

    /** Work for a group; it fails only when all groups are to be looked after again soon. */
    CompletableFuture<Void> watch(String group, CompletableFuture<Void> work) {
        return work.exceptionallyCompose(failure -> {
            Throwable cause = cause(failure);
            if (isPassing(cause)) {
                return CompletableFuture.failedFuture(cause);
            }
            String why = cause.toString();
            if (!why.equals(said.put(group, why))) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "group {0} is not looked after as it should be: {1}",
                        Printable.text(group),
                        why);
            }
            return CompletableFuture.completedFuture(null);
        });
    }

    void forget() {
        said.clear();
    }

    /** Whether it is a matter of waiting. */
    static boolean isPassing(Throwable cause) {
        return cause instanceof RequestException refused && refused.code().isRetriable();
    }

    static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException wrapped && wrapped.getCause() != null
                ? wrapped.getCause()
                : failure;
    }
}
