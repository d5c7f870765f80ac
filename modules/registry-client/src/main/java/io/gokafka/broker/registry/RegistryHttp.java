package io.gokafka.broker.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.gokafka.broker.registry.RegistryException.Kind;
import io.gokafka.broker.text.Printable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * Reads from another registry's REST API. It follows no redirects, so credentials go only to the address that the user gave. Throws {@link
 * RegistryException}. Thread-safe.
 */
public final class RegistryHttp implements AutoCloseable {
    private static final int MAX_BYTES = 32 << 20;
    private static final int ATTEMPTS = 5;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Set<Integer> PASSING = Set.of(429, 500, 502, 503, 504);
    private static final int MAX_QUOTED = 300;

    /** The flags with which the user gave the URL and the login file, for error messages. */
    public record Flags(String url, String file) {}

    /**
     * How to authenticate.
     *
     * @param tls empty to use the JDK's trusted authorities
     * @param authorization supplies the value of the Authorization header
     */
    public record Login(Optional<SSLContext> tls, Optional<Supplier<String>> authorization) {
        /** No login. */
        public static final Login NONE = new Login(Optional.empty(), Optional.empty());
    }

    private final URI address;
    private final Login login;
    private final Duration timeout;
    private final Flags flags;
    private final HttpClient http;

    /** Does not connect yet. The timeout applies to each request. */
    public RegistryHttp(String url, Login login, Duration timeout, Flags flags) {
        this.address = address(url, flags);
        this.login = login;
        this.timeout = timeout;
        this.flags = flags;
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        login.tls().ifPresent(builder::sslContext);
        http = builder.build();
    }

    /** Validates a URL. Error messages do not quote it, since it may contain a password. */
    public static URI address(String url, Flags flags) {
        if (url.contains("@")) {
            throw new RegistryException(
                    Kind.BAD_URL,
                    flags.url() + ": a password in the URL would be visible in the process list; put"
                            + " basic.auth.user.info=USER:PASSWORD in a file and pass " + flags.file() + " FILE");
        }
        try {
            URI uri = new URI(url.replaceFirst("/+$", ""));
            boolean isHttp = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            if (isHttp && uri.getRawAuthority() != null && uri.getHost() == null) {
                throw new RegistryException(
                        Kind.BAD_URL,
                        flags.url() + ": the hostname or port is not valid in a URL; use the IP address instead");
            }
            if (isHttp
                    && uri.getHost() != null
                    && uri.getPort() <= 65_535
                    && uri.getQuery() == null
                    && uri.getFragment() == null) {
                return uri;
            }
        } catch (URISyntaxException e) {
            // Reported below, like any other invalid URL.
        }
        throw new RegistryException(
                Kind.BAD_URL, flags.url() + " must be a single URL, such as http://HOST:8081 or https://HOST/PATH");
    }

    /** Encodes a subject as a path segment. */
    static String segment(String subject) {
        return URLEncoder.encode(subject, UTF_8).replace("+", "%20");
    }

    /** The response to a GET, or empty for status 404. */
    Optional<JsonElement> find(String path) {
        HttpResponse<String> answer = answer(path);
        if (answer.statusCode() == 404) {
            return Optional.empty();
        }
        if (answer.statusCode() != 200) {
            throw refusal(path, answer);
        }
        return Optional.of(json(answer.body()).orElseThrow(() -> notARegistry(path)));
    }

    /** Whether the registry denies this GET to the login. */
    boolean forbids(String path) {
        HttpResponse<String> answer = answer(path);
        if (PASSING.contains(answer.statusCode())) {
            throw refusal(path, answer);
        }
        return answer.statusCode() == 401 || answer.statusCode() == 403;
    }

    /** Whether the registry has a schema with this ID. */
    public boolean hasId(int id) {
        return find("/schemas/ids/" + id).isPresent();
    }

    /** Fails unless the URL points to a registry that accepts the login. */
    public void check() {
        String path = "/subjects?limit=1";
        if (find(path).filter(JsonElement::isJsonArray).isEmpty()) {
            throw notARegistry(path);
        }
    }

    /** The exception for a response that does not look like a registry's. */
    RegistryException notARegistry(String path) {
        return new RegistryException(
                Kind.REFUSED,
                address + " did not respond to GET " + path + " like a schema registry; check the URL in "
                        + flags.url());
    }

    private HttpResponse<String> answer(String path) {
        try {
            for (int attempt = 1; ; attempt++) {
                try {
                    HttpResponse<String> answer = send(path);
                    if (attempt == ATTEMPTS || !PASSING.contains(answer.statusCode())) {
                        return answer;
                    }
                } catch (IOException e) {
                    if (attempt == ATTEMPTS || e instanceof ConnectException || e instanceof SSLException) {
                        throw unreachable(e);
                    }
                }
                Thread.sleep(FIRST_PAUSE.multipliedBy(1L << (attempt - 1)));
            }
        } catch (TimeoutException e) {
            throw new RegistryException(
                    Kind.NO_ANSWER, address + " did not respond within " + timeout.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RegistryException(Kind.INTERRUPTED, "interrupted while reading " + address);
        }
    }

    private HttpResponse<String> send(String path) throws IOException, InterruptedException, TimeoutException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path))
                .header("Accept", "application/vnd.schemaregistry.v1+json, application/json");
        login.authorization().ifPresent(value -> request.header("Authorization", value.get()));
        CompletableFuture<HttpResponse<String>> answer =
                http.sendAsync(request.build(), BodyHandlers.limiting(BodyHandlers.ofString(UTF_8), MAX_BYTES));
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        } finally {
            answer.cancel(true);
        }
    }

    private RegistryException unreachable(IOException e) {
        if (e instanceof SSLException) {
            return new RegistryException(
                    Kind.REFUSED,
                    "TLS connection to " + address + " failed: " + e.getMessage()
                            + "; for a private CA, set ssl.ca.location in the file passed to " + flags.file());
        }
        String why = e.getMessage() == null ? "connection failed" : e.getMessage();
        return new RegistryException(Kind.NO_ANSWER, "cannot read " + address + ": " + why);
    }

    private RegistryException refusal(String path, HttpResponse<String> answer) {
        String message = json(answer.body()).orElse(null) instanceof JsonObject error
                        && error.get("message") instanceof JsonPrimitive text
                ? text.getAsString()
                : "";
        String quoted = message.isEmpty()
                ? ""
                : " (" + Printable.message(message.substring(0, Math.min(message.length(), MAX_QUOTED))) + ")";
        String advice = switch (answer.statusCode()) {
            case 401, 403 ->
                "; provide credentials that can read all subjects, using basic.auth.user.info in the file passed to "
                        + flags.file();
            case 301, 302, 307, 308 -> "; redirects are not followed, so specify the final URL";
            default -> "";
        };
        Kind kind = PASSING.contains(answer.statusCode()) ? Kind.NO_ANSWER : Kind.REFUSED;
        return new RegistryException(
                kind, address + " responded to GET " + path + " with status " + answer.statusCode() + quoted + advice);
    }

    private static Optional<JsonElement> json(String body) {
        try {
            return Optional.of(JsonParser.parseString(body));
        } catch (JsonParseException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
