package io.gokafka.client.cluster;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tracks the attempts of one operation, decides whether to retry, and remembers enough to explain a final failure. */
final class Attempts {
    /** Brokers learn of a new topic at different times. A topic that is still unknown after this long does not exist. */
    private static final long UNKNOWN_TOPIC_GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int MAX_REASONS = 3;

    private final String what;
    private final Deadline deadline;
    private final Backoff backoff;
    private final Caller.TimeoutFactory timeouts;
    private final long start = System.nanoTime();
    private int failures;
    private boolean uncertain;
    private long unknownTopicSince;

    /** The latest failure at each broker, except for timeouts, which explain nothing. */
    private final Map<String, String> reasons = new TreeMap<>();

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
        if (failure.code() != ErrorCode.TIMEOUT) {
            reasons.put(String.valueOf(where), describe(failure));
        }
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
                        + ": " + describe(last) + before(last),
                last);
    }

    /** The last attempt may have been cut short or gone to a broker that is down, in which case an earlier one has the real reason. */
    private String before(RequestException last) {
        if (last.code() != ErrorCode.TIMEOUT && last.code() != ErrorCode.UNAVAILABLE) {
            return "";
        }
        return reasons.values().stream()
                .filter(reason -> !reason.equals(describe(last)))
                .distinct()
                .limit(MAX_REASONS)
                .map(reason -> "; previous error: " + reason)
                .collect(Collectors.joining());
    }

    private static String describe(RequestException failure) {
        return failure.code() + ": " + failure.getMessage();
    }
}
