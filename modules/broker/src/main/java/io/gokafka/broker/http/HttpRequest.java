package io.gokafka.broker.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.request.RequestException;
import io.gokafka.broker.group.text.Printable;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;

/**
 * What matters of a request.
 *
 * @param method as {@code GET}
 * @param path without the query, and not decoded
 * @param query what stands behind the question mark, or nothing
 * @param headers by their names in lower case; of a repeated one, the first
 * @param body reads the body, once; only asked when the sender is let in, so that strangers take no memory. Throws {@link RequestException}
 * @param peer who sent it
 */
public record HttpRequest(
        String method, String path, String query, Map<String, String> headers, Supplier<byte[]> body, Peer peer) {
    /**
     * The other end of a connection.
     *
     * @param remote its address, as {@code host:port}
     * @param tls empty when the connection is plain
     */
    public record Peer(String remote, Optional<SSLSession> tls) {}

    /**
     * Reads a request line and headers.
     *
     * @return empty when they are not HTTP/1
     */
    static Optional<HttpRequest> parse(String head, Peer peer) {
        List<String> lines = head.lines().toList();
        String[] first = lines.isEmpty() ? new String[0] : lines.getFirst().split(" ", -1);
        if (first.length != 3 || !first[0].matches("[A-Z]+") || !first[2].matches("HTTP/1\\.[01]")) {
            return Optional.empty();
        }
        String[] target = first[1].replaceFirst("^https?://[^/?]*", "").split("\\?", 2); // as proxies have it
        Map<String, String> headers = new HashMap<>();
        lines.stream()
                .skip(1)
                .map(line -> line.split(":", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> headers.putIfAbsent(pair[0].toLowerCase(Locale.ROOT), pair[1].strip()));
        return Optional.of(new HttpRequest(
                first[0], target[0], target.length == 2 ? target[1] : "", headers, () -> new byte[0], peer));
    }

    HttpRequest with(Supplier<byte[]> content) {
        return new HttpRequest(method, path, query, headers, content, peer);
    }

    /** The announced length of the body; {@link Long#MAX_VALUE} when that is no number. */
    public long length() {
        String length = headers.getOrDefault("content-length", "0");
        return length.matches("\\d{1,18}") ? Long.parseLong(length) : Long.MAX_VALUE;
    }

    /** Whether it only reads. */
    public boolean isGet() {
        return method.equals("GET") || method.equals("HEAD");
    }

    /** The value of a header, whose name is given in lower case; empty text when there is none. */
    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** The value of a parameter of the query, decoded. */
    public Optional<String> parameter(String name) {
        return Arrays.stream(query.split("&"))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> decoded(pair.substring(name.length() + 1)))
                .findFirst();
    }

    /** The parts of the path between its slashes, decoded. */
    public List<String> segments() {
        return Arrays.stream(path.split("/"))
                .skip(1)
                .map(part -> decoded(part.replace("+", "%2B")))
                .toList();
    }

    /** A percent sign that begins no escape stands for itself. */
    private static String decoded(String text) {
        String utf8 = new String(text.getBytes(StandardCharsets.ISO_8859_1), UTF_8);
        return URLDecoder.decode(utf8.replaceAll("%(?!\\p{XDigit}{2})", "%25"), UTF_8);
    }

    /** Without the headers, which may have a password. */
    @Override
    public String toString() {
        return method + " " + Printable.text(path);
    }
}
