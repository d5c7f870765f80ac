package io.gokafka.broker.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.HostPort;
import io.gokafka.api.security.Tls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;

/**
 * Fetches the brokers' addresses over HTTP, so that a broker can join through any member's HTTP address as well as its client address.
 *
 * <p>This uses {@link HttpURLConnection} because {@code java.net.http} takes 100 ms to load, rejects host names with an underscore, and
 * always matches the host name against the certificate.
 *
 * <p><b>Threading.</b> Blocks the calling thread for at most three {@link #TIMEOUT timeouts}, after resolving the host.
 */
public final class HttpBootstrap {
    /** The timeout for connecting, and for each read. */
    public static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final int MAX_RESPONSE_BYTES = 256 << 10;

    private HttpBootstrap() {}

    /**
     * The brokers' addresses for a transport, live brokers first.
     *
     * @param transport the name of the endpoint, such as {@code grpc}
     * @param tls if present, the request uses HTTPS with this broker's certificate
     * @return empty if there is no gokafka HTTP port at the address: the host is unknown, or the port belongs to another protocol or to
     *     another web server
     * @throws ConnectException if nothing is listening
     * @throws SocketTimeoutException if the response did not arrive in time
     */
    public static Optional<List<HostPort>> ask(HostPort address, String transport, Optional<Tls> tls)
            throws ConnectException, SocketTimeoutException, InterruptedException {
        InetSocketAddress resolved = address.toSocketAddress();
        if (resolved.isUnresolved()) {
            return Optional.empty();
        }
        // A port on loopback rejects unknown host names (KnownHosts), but accepts any IP address.
        HostPort host = resolved.getAddress().isLoopbackAddress()
                ? new HostPort(resolved.getAddress().getHostAddress(), address.port())
                : address;
        URI uri = URI.create(
                (tls.isPresent() ? "https://" : "http://") + host + "/cluster?format=text&transport=" + transport);
        // A read timeout alone would let a peer that trickles bytes block the caller forever.
        FutureTask<Optional<List<HostPort>>> request = new FutureTask<>(() -> fetch(uri.toURL(), tls));
        Thread.ofVirtual().name("http-bootstrap").start(request);
        try {
            return request.get(TIMEOUT.multipliedBy(3).toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw new SocketTimeoutException("timed out waiting for a complete response");
        } catch (ExecutionException e) {
            return switch (e.getCause()) {
                case ConnectException refused -> throw refused;
                case SocketTimeoutException timeout -> throw timeout;
                case IOException _, IllegalArgumentException _ -> Optional.empty();
                case null, default -> throw new IllegalStateException("request to " + uri + " failed", e);
            };
        } finally {
            request.cancel(true);
        }
    }

    private static Optional<List<HostPort>> fetch(URL url, Optional<Tls> tls) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(tls.orElseThrow().brokers().getSocketFactory());
            https.setHostnameVerifier(
                    (_, _) -> true); // as on all broker connections, the context trusts only brokers' certificates
        }
        connection.setConnectTimeout((int) TIMEOUT.toMillis());
        connection.setReadTimeout((int) TIMEOUT.toMillis());
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Connection", "close");
        try {
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK
                    || !String.valueOf(connection.getContentType()).startsWith("text/plain")) {
                return Optional.empty();
            }
            return Optional.of(new String(connection.getInputStream().readNBytes(MAX_RESPONSE_BYTES), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(HttpBootstrap::addressOf)
                    .toList());
        } finally {
            connection.disconnect();
        }
    }

    private static HostPort addressOf(String line) {
        String[] idAndAddress = line.split(" ", -1);
        if (idAndAddress.length != 2) {
            throw new IllegalArgumentException("invalid broker entry: " + line);
        }
        return HostPort.parse(idAndAddress[1]);
    }
}
