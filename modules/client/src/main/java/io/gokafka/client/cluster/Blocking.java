package io.gokafka.client.cluster;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Blocking operations that respond to an interrupt by throwing {@link CancellationException} with the interrupt flag set. */
public final class Blocking {
    private Blocking() {}

    /** Returns the future's result, or throws its failure as a {@link RequestException}. The future must have its own timeout. */
    public static <R> R await(CompletableFuture<R> future, String what) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            throw interrupted(what);
        } catch (ExecutionException e) {
            throw asRequestException(e);
        }
    }

    /** Sleeps. */
    public static void pause(long nanos, String what) {
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } catch (InterruptedException e) {
            throw interrupted(what);
        }
    }

    /** Restores the interrupt flag, and returns the exception to throw for an {@link InterruptedException}. */
    public static CancellationException interrupted(String what) {
        Thread.currentThread().interrupt();
        return new CancellationException("interrupted while waiting for " + what);
    }

    /** Unwraps a future's failure into a {@link RequestException}. */
    public static RequestException asRequestException(Throwable failure) {
        @Nullable Throwable cause = failure;
        while (cause instanceof CompletionException || cause instanceof ExecutionException) {
            cause = cause.getCause();
        }
        if (cause instanceof RequestException e) {
            return e;
        }
        RequestException bug = new RequestException(ErrorCode.INTERNAL, "the transport failed unexpectedly: " + cause);
        bug.initCause(cause);
        return bug;
    }
}
