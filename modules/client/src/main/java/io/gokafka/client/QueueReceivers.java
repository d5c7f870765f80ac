package io.gokafka.client;

import io.gokafka.api.request.RequestException;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Matches acquired records with the threads waiting for them, and passes failures to those threads. Not thread-safe. */
final class QueueReceivers {
    /** A call of {@code receive}. The caller completes the result with no records when it times out. */
    record Call(int maxRecords, CompletableFuture<List<Delivery>> result) {}

    private final Duration timeout;
    private final Deque<Call> calls = new ArrayDeque<>();
    private final Deque<HeldRecord> records = new ArrayDeque<>();

    private @Nullable RuntimeException toReport;
    private @Nullable Deadline outageReportedAt;

    /** @param timeout how long everything may keep failing before a receiver is told */
    QueueReceivers(Duration timeout) {
        this.timeout = timeout;
    }

    void add(Call call) {
        calls.addLast(call);
    }

    void add(List<HeldRecord> acquired) {
        records.addAll(acquired);
    }

    boolean hasRecords() {
        return !records.isEmpty();
    }

    /** Removes the records that no thread has asked for within this time. */
    List<HeldRecord> takeUnwanted(Duration after) {
        List<HeldRecord> unwanted = new ArrayList<>();
        while (!records.isEmpty() && records.getFirst().heldFor().compareTo(after) >= 0) {
            unwanted.add(records.removeFirst());
        }
        return unwanted;
    }

    /** How many records the waiting threads want. */
    int demand() {
        return Math.clamp(calls.stream().mapToLong(Call::maxRecords).sum(), 0, Integer.MAX_VALUE);
    }

    /** Hands out records, or else a failure. Returns whether a thread got records. */
    boolean serve() {
        calls.removeIf(call -> call.result().isDone());
        if (calls.isEmpty()) {
            return false;
        }
        records.removeIf(record -> record.lockLeft().isZero()); // another member may have it by now
        boolean hasServed = false;
        while (!calls.isEmpty() && !records.isEmpty()) {
            hasServed |= deliver(calls.removeFirst());
        }
        while (toReport != null && !calls.isEmpty()) {
            toReport = calls.removeFirst().result().completeExceptionally(toReport) ? null : toReport;
        }
        return hasServed;
    }

    private boolean deliver(Call call) {
        List<HeldRecord> delivered = records.stream().limit(call.maxRecords()).toList();
        if (!call.result().complete(List.copyOf(delivered))) {
            return false;
        }
        for (HeldRecord record : delivered) {
            records.removeFirst();
            if (record.hasWaitedLong()) {
                var _ = record.renew(); // the worker expects a full lock duration
            }
        }
        return true;
    }

    /** Ends all calls without records. */
    void dismiss() {
        calls.forEach(call -> call.result().complete(List.of()));
        calls.clear();
    }

    void succeeded() {
        outageReportedAt = null;
        toReport = toReport instanceof OperationTimeoutException ? null : toReport;
    }

    /** Records a transient failure. */
    void failedTransiently(RequestException failure) {
        if (outageReportedAt == null) {
            outageReportedAt = Deadline.in(timeout);
        } else if (outageReportedAt.passed()) {
            outageReportedAt = null;
            toReport = new OperationTimeoutException(
                    "failed to receive records for " + timeout.toMillis() + " ms: " + failure.code() + ": "
                            + failure.getMessage(),
                    failure);
        }
    }

    /** Records a non-retriable failure. */
    void failed(RequestException failure) {
        toReport = failure;
    }
}
