package io.gokafka.broker.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.request.ErrorCode;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * An answer.
 *
 * @param status the status with its words, as {@code 404 Not Found}
 * @param type the content type
 * @param body the content
 * @param headers further header lines; never made of what a client sent
 */
public record HttpAnswer(String status, String type, byte[] body, List<String> headers) {
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String JSON = "application/json; charset=utf-8";
    private static final int WORTH_COMPRESSING = 4 << 10;

    /** The status of an answer that has what was asked for. */
    public static final String OK = "200 OK";

    /** Text of any type. */
    public static HttpAnswer of(String status, String type, String text) {
        return new HttpAnswer(status, type, text.getBytes(UTF_8), List.of());
    }

    static HttpAnswer ok(String text) {
        return of(OK, TEXT, text);
    }

    /** A JSON document. */
    public static HttpAnswer json(String status, String document) {
        return of(status, JSON, document);
    }

    /** What went wrong, on one line. */
    public static HttpAnswer error(String status, String message) {
        return of(status, TEXT, message + "\n");
    }

    /** For another method where only reading is possible. */
    public static HttpAnswer onlyGet() {
        return error("405 Method Not Allowed", "only GET and HEAD are possible here")
                .with("Allow: GET, HEAD");
    }

    /** The status that goes with an error of the broker. */
    public static String statusOf(ErrorCode code) {
        return switch (code) {
            case UNAUTHENTICATED, SESSION_ENDED -> "401 Unauthorized";
            case TOPIC_DENIED, GROUP_DENIED, TRANSACTIONAL_ID_DENIED, CLUSTER_DENIED, INTERNAL_TOPIC -> "403 Forbidden";
            case UNKNOWN_TOPIC, UNKNOWN_PARTITION, UNKNOWN_GROUP, UNKNOWN_BROKER, UNKNOWN_USER -> "404 Not Found";
            case TOPIC_EXISTS, USER_EXISTS, GROUP_NOT_EMPTY, SECURITY_DISABLED, NO_REASSIGNMENT -> "409 Conflict";
            case RECORD_TOO_LARGE -> "413 Content Too Large";
            case OVERLOADED -> "429 Too Many Requests";
            case INTERNAL -> "500 Internal Server Error";
            default -> code.isRetriable() ? "503 Service Unavailable" : "400 Bad Request";
        };
    }

    /** With one more header line. */
    public HttpAnswer with(String header) {
        return new HttpAnswer(
                status,
                type,
                body,
                Stream.concat(headers.stream(), Stream.of(header)).toList());
    }

    /** Compressed, if the client takes that and it is worth it. */
    public HttpAnswer compressedFor(HttpRequest request) {
        if (body.length < WORTH_COMPRESSING
                || !request.header("accept-encoding").contains("gzip")) {
            return this;
        }
        ByteArrayOutputStream packed = new ByteArrayOutputStream(body.length / 8);
        try (OutputStream gzip = new GZIPOutputStream(packed, 32 << 10)) {
            gzip.write(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new HttpAnswer(status, type, packed.toByteArray(), headers).with("Content-encoding: gzip");
    }

    /**
     * Writes the answer, after which the connection is to be closed.
     *
     * @param withBody whether the body goes with it
     */
    void writeTo(OutputStream out, boolean withBody) throws IOException {
        String head = "HTTP/1.1 " + status + "\r\nContent-type: " + type + "\r\nContent-length: " + body.length
                + "\r\nCache-control: no-store\r\nX-content-type-options: nosniff\r\n"
                + headers.stream().map(line -> line + "\r\n").collect(Collectors.joining())
                + "Connection: close\r\n\r\n";
        OutputStream together = new BufferedOutputStream(out); // a small answer goes in one packet
        together.write(head.getBytes(StandardCharsets.US_ASCII));
        if (withBody) {
            together.write(body);
        }
        together.flush();
    }
}
