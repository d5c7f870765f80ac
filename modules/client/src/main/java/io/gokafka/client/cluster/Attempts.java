package io.gokafka.client.cluster;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tracks the attempts of one operation, decides whether to retry, and remembers enough to explain a final failure. */
final class Attempts {
    /** Brokers learn of a new topic at different times. A topic that is still unknown after this long does not exist. */
    private static final long UNKNOWN_TOPIC_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String what;
    private final Deadline deadline;
    private final Backoff backoff;
    private final Caller.TimeoutFactory timeouts;
    private final long start = System.nanoTime();
    private int failures;
    private boolean uncertain;
    private long unknownTopicSince;
    private String previousFailure = "";

    Attempts(String what, Deadline deadline, Backoff backoff, Caller.TimeoutFactory timeouts) {
        this.what = what;
        this.deadline = deadline;
        this.backoff = backoff;
        this.timeouts = timeouts;
    }

    /** Whether a failed attempt may nevertheless have taken effect. */
    boolean uncertain() {
        return uncertain;
    }

    /** The timeout for the next attempt. */
    Duration next(Duration atMost) {
        return deadline.remaining(atMost);
    }

    /**
     * Records a failure. If there will be no retry, throws it or a timeout.
     *
     * @param where null if the attempt found no broker to contact
     */
    void failed(@Nullable String where, RequestException failure) {
        failures++;
        // An unreachable broker has done nothing; otherwise the transport would report INDETERMINATE.
        uncertain |= failure.code() != ErrorCode.UNAVAILABLE && Outcomes.mayHaveHappened(failure.code());
        if (!failure.code().isRetriable() || isUnknownForLong(failure.code())) {
            throw failure;
        }
        if (deadline.passed()) {
            throw timeout(where, failure);
        }
        previousFailure = failure.code() + ": " + failure.getMessage();
    }

    /**
     * Pauses before the next attempt.
     *
     * @param choices how many brokers can be tried in a row without a pause, 1 or more
     */
    void pause(int choices) {
        if (failures >= choices) {
            long nanos = Math.min(backoff.nanosAfter(1 + failures - choices), deadline.remainingNanos());
            Blocking.pause(Math.max(0, nanos), what);
        }
    }

    private boolean isUnknownForLong(ErrorCode code) {
        if (code != ErrorCode.UNKNOWN_TOPIC) {
            return false;
        }
        long now = System.nanoTime();
        unknownTopicSince = unknownTopicSince == 0 ? now : unknownTopicSince;
        return now - unknownTopicSince >= UNKNOWN_TOPIC_GRACE_NANOS || deadline.passed();
    }

    private RuntimeException timeout(@Nullable String where, RequestException last) {
        Duration spent = Duration.ofNanos(System.nanoTime() - start);
        return timeouts.create(
                what + " timed out after " + spent.toMillis() + " ms and " + failures
                        + (failures == 1 ? " attempt; " : " attempts; ")
                        + (where == null ? "no broker was available" : "the last attempt went to " + where)
                        + ": " + last.code() + ": " + last.getMessage() + before(last),
                last);
    }

    /** The last attempt gets only the remaining time. If that cut it short, the attempt before it has the real reason for the failure. */
    private String before(RequestException last) {
        return last.code() == ErrorCode.TIMEOUT && !previousFailure.isEmpty()
                ? "; previous error: " + previousFailure
                : "";
    }
}
