package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Waits for the broker's responses, and converts its exceptions to failures for the client. */
final class Responses {
    private static final System.Logger LOG = System.getLogger(Responses.class.getName());

    private Responses() {}

    /** Waits for the response, and throws {@link RequestException} if the request failed. */
    static <R> R await(CompletableFuture<R> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException | CancellationException e) {
            throw failure(e).toException();
        }
    }

    /** Converts an exception to a protocol failure. */
    static Failure failure(Throwable error) {
        return switch (error) {
            case RequestException e -> e.failure();
            case ExecutionException e when e.getCause() != null -> failure(e.getCause());
            case CompletionException e when e.getCause() != null -> failure(e.getCause());
            case CancellationException _ -> Failure.of(ErrorCode.UNAVAILABLE, "the request was canceled");
            case InterruptedException _ -> Drain.FAILURE;
            default -> defect(error);
        };
    }

    /** Converts the exception that a mapping throws on bad input. */
    static Failure unreadable(RuntimeException error) {
        return error instanceof IllegalArgumentException
                ? Failure.of(ErrorCode.INVALID_REQUEST, String.valueOf(error.getMessage()))
                : failure(error);
    }

    private static Failure defect(Throwable error) {
        LOG.log(System.Logger.Level.ERROR, "Unexpected error while handling a request", error);
        return Failure.of(ErrorCode.INTERNAL, "internal broker error (see the broker log for details): " + error);
    }
}
