package io.gokafka.broker.feature.rest;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.broker.http.HttpAnswer;
import io.gokafka.broker.http.Json;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A failed request. Its response is {@code {"error": {"code": ..., "message": ...}}}, and a client may repeat the request, on any broker,
 * exactly if the status is 429 or 503.
 */
final class RestError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;
    private final transient Map<String, Object> details = new LinkedHashMap<>();
    private final transient Map<String, String> headers = new LinkedHashMap<>();

    /** Creates an error. The {@code code} is in upper snake case, and the message says what to do. */
    RestError(int status, String code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    /** The error for a broker's failure. */
    static RestError of(Failure failure) {
        return switch (failure.code()) {
            case INVALID_RECORD_STATE -> new RestError(409, "STALE_RECEIPT", failure.message());
            case UNKNOWN_GROUP -> new RestError(404, "UNKNOWN_QUEUE", failure.message());
            case UNSUPPORTED -> new RestError(501, failure.code().name(), failure.message());
            default ->
                new RestError(
                        HttpAnswer.statusOf(failure.code()), failure.code().name(), failure.message());
        };
    }

    /** A mistake in the request. */
    static RestError invalid(String message) {
        return new RestError(400, ErrorCode.INVALID_REQUEST.name(), message);
    }

    static RestError wrongMethod(String allowed) {
        RestError error = new RestError(405, "WRONG_METHOD", "this path supports only " + allowed);
        error.headers.put("Allow", allowed);
        return error;
    }

    /** Adds a field to the error object. {@link Json} writes the value. */
    RestError with(String name, Object value) {
        details.put(name, value);
        return this;
    }

    int status() {
        return status;
    }

    String code() {
        return code;
    }

    boolean isRetriable() {
        return status == 429 || status == 503;
    }

    HttpAnswer toAnswer() {
        Map<String, Object> error = new LinkedHashMap<>();
        error.put("code", code);
        error.put("message", String.valueOf(getMessage()));
        error.putAll(details);
        HttpAnswer answer = HttpAnswer.json(status, Json.of(Map.of("error", error)));
        for (Map.Entry<String, String> header : headers.entrySet()) {
            answer = answer.with(header.getKey(), header.getValue());
        }
        return isRetriable() ? answer.with("Retry-After", "1") : answer;
    }
}
