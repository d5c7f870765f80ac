package io.gokafka.broker.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.broker.text.Printable;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;

/**
 * A request as a route sees it.
 *
 * @param method such as {@code GET}
 * @param path the raw path, without the query
 * @param query the raw query, which may be empty
 * @param isHttp10 whether the client speaks HTTP/1.0, which no browser does
 * @param headers keyed by lowercase name; the first value of a repeated header
 * @param body blocks until the body, of up to 2 MiB, has arrived. Call it once, after the login. Throws {@link RequestException}
 * @param peer the sender
 */
public record HttpRequest(
        String method,
        String path,
        String query,
        boolean isHttp10,
        Map<String, String> headers,
        Supplier<byte[]> body,
        Peer peer) {
    /** The other end of a connection. */
    public interface Peer {
        /** Its address, as {@code host:port}. */
        String remote();

        /** Empty for a plaintext connection. */
        Optional<SSLSession> tls();

        /**
         * Tells the server who sent the current request. This lifts the pre-authentication limits and takes one of the user's connection
         * slots. A user without any permissions is throttled here.
         *
         * @throws RequestException {@code OVERLOADED} if the port has no slot for the user
         */
        void loggedIn(Session session) throws InterruptedException;

        /**
         * Runs non-blocking CPU work on a platform thread, sharing it fairly with other users, and returns its result or rethrows its
         * exception.
         */
        <T> T compute(Supplier<T> work);

        /** The delivery of the current response. Not available in {@link HttpHandler#answerAtOnce}. */
        Delivery delivery();
    }

    /** Whether the method is GET or HEAD. */
    public boolean isGet() {
        return method.equals("GET") || method.equals("HEAD");
    }

    /** The value of a header, given its lowercase name; empty if it is absent. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** Parses the query in linear time and decodes the values. The first of repeated names wins, and names without a value are skipped. */
    public Map<String, String> parameters() {
        Map<String, String> all = new HashMap<>();
        for (String pair : query.split("&")) {
            int equals = pair.indexOf('=');
            if (equals >= 0) {
                all.putIfAbsent(
                        pair.substring(0, equals),
                        decoded(pair.substring(equals + 1).replace('+', ' ')));
            }
        }
        return all;
    }

    /** All decoded values of a repeatable parameter, in order. */
    public List<String> parameterValues(String name) {
        return Arrays.stream(query.split("&"))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> decoded(pair.substring(name.length() + 1).replace('+', ' ')))
                .toList();
    }

    /** The decoded segments of the path. */
    public List<String> segments() {
        return Arrays.stream(path.split("/")).skip(1).map(HttpRequest::decoded).toList();
    }

    /** Treats a percent sign that starts no escape as a literal, whereas the JDK's decoder would reject it. */
    private static String decoded(String text) {
        if (text.indexOf('%') < 0) {
            return text;
        }
        byte[] bytes = text.getBytes(UTF_8);
        ByteArrayOutputStream plain = new ByteArrayOutputStream(bytes.length);
        for (int i = 0; i < bytes.length; i++) {
            boolean isEscape = bytes[i] == '%'
                    && i + 2 < bytes.length
                    && HexFormat.isHexDigit(bytes[i + 1])
                    && HexFormat.isHexDigit(bytes[i + 2]);
            plain.write(
                    isEscape
                            ? 16 * HexFormat.fromHexDigit(bytes[i + 1]) + HexFormat.fromHexDigit(bytes[i + 2])
                            : bytes[i]);
            i += isEscape ? 2 : 0;
        }
        return plain.toString(UTF_8);
    }

    /** Omits the headers, which may contain a password. */
    @Override
    public String toString() {
        return Printable.text(method) + " " + Printable.text(path);
    }
}
