package io.gokafka.broker.feature.schema.rest;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.broker.http.HttpAnswer;
import io.gokafka.broker.http.Json;
import java.util.LinkedHashMap;
import java.util.Map;

/** An error in the format of Confluent's API. The HTTP status is the first three digits of the code. */
final class RestError extends RuntimeException {
    static final int NO_ROUTE = 404;
    static final int WRONG_METHOD = 405;
    static final int FORBIDDEN = 40301;
    static final int NO_SUBJECT_LEVEL = 40408;
    static final int NO_SUBJECT_MODE = 40409;
    static final int UNKNOWN_SUBJECT = 40401;
    static final int UNKNOWN_SCHEMA = 40403;
    static final int BAD_REQUEST = 400;
    static final int INVALID_SCHEMA = 42201;
    static final int INVALID_VERSION = 42202;
    static final int INVALID_LEVEL = 42203;
    static final int INVALID_MODE = 42204;
    static final int NOT_PERMITTED = 42205;

    private static final long serialVersionUID = 1L;

    private final int code;

    RestError(int code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /** Clients only retry on status 429 and 500 to 504. */
    static RestError of(RequestException rejected) {
        int code = switch (rejected.code()) {
            case UNAUTHENTICATED, SESSION_ENDED -> 40101;
            case SUBJECT_DENIED, CLUSTER_DENIED -> FORBIDDEN;
            case UNKNOWN_SUBJECT -> UNKNOWN_SUBJECT;
            case UNKNOWN_SCHEMA_VERSION -> 40402;
            case UNKNOWN_SCHEMA -> UNKNOWN_SCHEMA;
            case SUBJECT_SOFT_DELETED -> 40404;
            case SUBJECT_NOT_SOFT_DELETED -> 40405;
            case SCHEMA_VERSION_SOFT_DELETED -> 40406;
            case SCHEMA_VERSION_NOT_SOFT_DELETED -> 40407;
            case INCOMPATIBLE_SCHEMA -> 409;
            case INVALID_SCHEMA -> INVALID_SCHEMA;
            case SCHEMA_CHANGE_NOT_PERMITTED, UNSUPPORTED -> NOT_PERMITTED;
            case SCHEMA_REFERENCED -> 42206;
            case INVALID_SUBJECT -> 42208;
            case RECORD_TOO_LARGE -> 42209;
            case OVERLOADED -> 42901;
            case INVALID_REQUEST -> BAD_REQUEST;
            case TIMEOUT, INDETERMINATE -> 50002;
            case UNAVAILABLE -> 50003;
            case NO_LEADER, NOT_LEADER -> 50004;
            default -> 50001;
        };
        return new RestError(
                code,
                rejected.code() == ErrorCode.RECORD_TOO_LARGE
                        ? "the request is too large: requests are limited to 2 MiB, and schemas to "
                                + SchemaLimits.MAX_TEXT_LENGTH + " characters"
                        : rejected.failure().message());
    }

    HttpAnswer toAnswer() {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("error_code", code);
        body.put("message", String.valueOf(getMessage()));
        return HttpAnswer.of(code < 1000 ? code : code / 100, RestCall.MEDIA_TYPE, Json.of(body));
    }
}
