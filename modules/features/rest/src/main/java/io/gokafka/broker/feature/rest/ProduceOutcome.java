package io.gokafka.broker.feature.rest;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.broker.http.HttpAnswer;
import io.gokafka.broker.http.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What became of each record of a produce request. Thread-safe. */
final class ProduceOutcome {
    private record Stored(int partition, long offset) {}

    /** {@code error} is a code. The message is left out, because it would be repeated for thousands of records. */
    private record Failed(int partition, String error) {}

    private final Layout layout;
    private final boolean hasKey;
    private final Map<Integer, Long> offsets = new TreeMap<>();
    private final Map<Integer, RestError> errors = new TreeMap<>();

    ProduceOutcome(Layout layout, boolean hasKey) {
        this.layout = layout;
        this.hasKey = hasKey;
    }

    /** The error for a failed write. */
    static RestError errorOf(Failure failure) {
        return failure.code() == ErrorCode.PRODUCER_FENCED
                ? new RestError(
                        422,
                        "IDEMPOTENCY_KEY_REUSED",
                        "this Idempotency-Key was already used for different records; use a new key for each new request")
                : RestError.of(failure);
    }

    Layout layout() {
        return layout;
    }

    synchronized void stored(Layout.Part part, long baseOffset) {
        offsets.put(part.partition(), baseOffset);
    }

    synchronized void failed(Layout.Part part, Failure failure) {
        errors.put(part.partition(), errorOf(failure));
    }

    synchronized boolean hasFailure() {
        return !errors.isEmpty();
    }

    /** The response if every record is stored. Otherwise throws a {@link RestError}, which lists the records if some are. */
    synchronized HttpAnswer toAnswer() {
        layout.parts().stream()
                .filter(part -> !offsets.containsKey(part.partition()))
                .forEach(part -> errors.computeIfAbsent(
                        part.partition(),
                        _ -> new RestError(503, ErrorCode.INDETERMINATE.name(), "the write was interrupted")));
        if (errors.isEmpty()) {
            return HttpAnswer.json(200, Json.of(Map.of("records", records())));
        }
        // An error that no retry can fix decides on the status.
        Map.Entry<Integer, RestError> worst = errors.entrySet().stream()
                .min(Comparator.comparing(error -> error.getValue().isRetriable()))
                .orElseThrow();
        RestError cause = worst.getValue();
        if (layout.parts().size() == 1) {
            throw cause;
        }
        if (offsets.isEmpty()) {
            throw cause.with("records", records());
        }
        String advice = hasKey && cause.isRetriable()
                ? "repeat the request with the same Idempotency-Key to store the rest"
                : "send only the records that have an error again" + (hasKey ? ", with a new Idempotency-Key" : "");
        throw new RestError(
                        cause.status(),
                        "PARTIALLY_STORED",
                        "only some of the records are stored: " + advice + ". Partition " + worst.getKey() + " failed: "
                                + cause.getMessage())
                .with("records", records());
    }

    /** In the order of the request. */
    private List<Object> records() {
        Object[] all = new Object
                [layout.parts().stream().mapToInt(part -> part.records().size()).sum()];
        for (Layout.Part part : layout.parts()) {
            RestError error = errors.get(part.partition());
            long offset = offsets.getOrDefault(part.partition(), -1L);
            for (int position : part.positions()) {
                all[position] = error == null
                        ? new Stored(part.partition(), offset++)
                        : new Failed(part.partition(), error.code());
            }
        }
        return List.of(all);
    }
}
