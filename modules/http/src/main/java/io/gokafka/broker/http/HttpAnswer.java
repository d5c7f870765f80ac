package io.gokafka.broker.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.request.ErrorCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/**
 * An HTTP response.
 *
 * @param status the status code, such as 404
 * @param type the content type
 * @param headers additional headers, by name
 * @param rest the streamed content that follows {@code body}; such a response has no length and can be sent only once
 */
public record HttpAnswer(int status, String type, byte[] body, Map<String, String> headers, Optional<BodyParts> rest) {
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String JSON = "application/json; charset=utf-8";
    private static final int WORTH_COMPRESSING = 4 << 10;

    /** The status of a successful response. */
    public static final int OK = 200;

    /** The status of a successful response without a body. */
    public static final int NO_CONTENT = 204;

    /** A response whose whole body is in memory. */
    public HttpAnswer(int status, String type, byte[] body, Map<String, String> headers) {
        this(status, type, body, headers, Optional.empty());
    }

    /** A text response with the given content type. */
    public static HttpAnswer of(int status, String type, String text) {
        return new HttpAnswer(status, type, text.getBytes(UTF_8), Map.of());
    }

    static HttpAnswer ok(String text) {
        return of(OK, TEXT, text);
    }

    /** A JSON document. */
    public static HttpAnswer json(int status, String document) {
        return of(status, JSON, document);
    }

    /** An error with a one-line message. */
    public static HttpAnswer error(int status, String message) {
        return of(status, TEXT, message + "\n");
    }

    /** The response to a write method on a read-only route. */
    public static HttpAnswer onlyGet() {
        return error(405, "only GET and HEAD are allowed").with("Allow", "GET, HEAD");
    }

    /** The HTTP status for a broker error. */
    public static int statusOf(ErrorCode code) {
        return switch (code) {
            case UNAUTHENTICATED, SESSION_ENDED -> 401;
            case TOPIC_DENIED, GROUP_DENIED, TRANSACTIONAL_ID_DENIED, CLUSTER_DENIED, INTERNAL_TOPIC -> 403;
            case UNKNOWN_TOPIC, UNKNOWN_PARTITION, UNKNOWN_GROUP, UNKNOWN_BROKER, UNKNOWN_USER -> 404;
            case TOPIC_EXISTS, USER_EXISTS, GROUP_NOT_EMPTY, SECURITY_DISABLED, NO_REASSIGNMENT -> 409;
            case UNKNOWN_TRANSACTIONAL_ID -> 404;
            case SUBJECT_DENIED -> 403;
            case UNKNOWN_SUBJECT, UNKNOWN_SCHEMA_VERSION, UNKNOWN_SCHEMA -> 404;
            case INCOMPATIBLE_SCHEMA, SCHEMA_REFERENCED, DELETION_DISABLED -> 409;
            case RECORD_TOO_LARGE -> 413;
            case OVERLOADED -> 429;
            case INTERNAL -> 500;
            default -> code.isRetriable() ? 503 : 400;
        };
    }

    /** A copy with an additional header. */
    public HttpAnswer with(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new HttpAnswer(status, type, body, more, rest);
    }

    /** Compresses the response if the client accepts that and it is worthwhile. Waits for a platform thread. */
    public HttpAnswer compressedFor(HttpRequest request) {
        return body.length >= WORTH_COMPRESSING
                        && request.header("accept-encoding").contains("gzip")
                ? request.peer().compute(this::compressed)
                : this;
    }

    private HttpAnswer compressed() {
        if (rest.isPresent()) {
            return new HttpAnswer(status, type, new byte[0], headers, Optional.of(new GzipParts(body, rest.get())))
                    .with("Content-Encoding", "gzip");
        }
        ByteArrayOutputStream packed = new ByteArrayOutputStream(body.length / 8);
        try (OutputStream gzip = new GZIPOutputStream(packed, 32 << 10)) {
            gzip.write(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new HttpAnswer(status, type, packed.toByteArray(), headers).with("Content-Encoding", "gzip");
    }
}
