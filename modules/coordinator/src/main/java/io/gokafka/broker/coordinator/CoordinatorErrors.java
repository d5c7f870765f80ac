package io.gokafka.broker.coordinator;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.text.Printable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Translates a coordinator's internal failures into errors that its clients understand. Thread-safe.
 *
 * @param notCoordinator the message for {@code NOT_COORDINATOR}
 */
public record CoordinatorErrors(String notCoordinator) {
    /**
     * Runs a request and translates its failure.
     * <ul>
     *   <li>A thrown {@link RequestException} fails the future instead, so that callers have a single error path.
     *   <li>{@code NOT_LEADER} from the future becomes {@code NOT_COORDINATOR}, because clients are unaware of the partition behind a
     *     coordinator.
     *   <li>Messages are made printable, because they quote names that clients choose.
     * </ul>
     */
    public <T> CompletableFuture<T> translate(Supplier<CompletableFuture<T>> request) {
        try {
            return request.get().exceptionallyCompose(e -> CompletableFuture.failedFuture(forClient(cause(e))));
        } catch (RequestException e) {
            return CompletableFuture.failedFuture(printable(e));
        }
    }

    /** Unwraps a future's failure from its {@link CompletionException}. */
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException wrapped && wrapped.getCause() != null
                ? wrapped.getCause()
                : failure;
    }

    /** Whether a future has failed with this code. */
    public static boolean hasCode(Throwable failure, ErrorCode code) {
        return cause(failure) instanceof RequestException rejected && rejected.code() == code;
    }

    /** Whether a future has failed with a retriable error. */
    public static boolean isRetriable(Throwable failure) {
        return cause(failure) instanceof RequestException rejected
                && rejected.code().isRetriable();
    }

    private Throwable forClient(Throwable cause) {
        if (!(cause instanceof RequestException rejected)) {
            return cause;
        }
        return rejected.code() == ErrorCode.NOT_LEADER
                ? new RequestException(new Failure(
                        ErrorCode.NOT_COORDINATOR,
                        notCoordinator,
                        rejected.failure().leader()))
                : printable(rejected);
    }

    private static RequestException printable(RequestException rejected) {
        Failure failure = rejected.failure();
        String message = Printable.message(failure.message());
        return message.equals(failure.message())
                ? rejected
                : new RequestException(new Failure(failure.code(), message, failure.leader()));
    }
}
