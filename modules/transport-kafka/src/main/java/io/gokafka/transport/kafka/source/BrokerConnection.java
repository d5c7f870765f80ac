package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.Feature;
import io.gokafka.api.source.SourceException;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** A connection to one source broker. Not thread-safe, except that any thread may close it. */
final class BrokerConnection implements AutoCloseable {
    private static final int MAX_VERSIONS_BYTES = 64 << 10;
    private static final int MAX_ANSWER_BYTES = 64 << 20;

    /** Kafka closes a connection that has been idle for ten minutes. */
    private static final Duration MAX_IDLE = Duration.ofMinutes(1);

    /** The newest feature level of the oldest gokafka release that can be a source. */
    private static final int OLDEST_GOKAFKA_LEVEL = 19;

    private final HostPort address;
    private final ConnectionSettings settings;
    private final Socket socket = new Socket();
    private @Nullable Wire wire;
    private ApiVersionsResponseData versions = new ApiVersionsResponseData();
    private String clusterId = "";
    private long openedAt;
    private long usedAt;
    private long lifetimeNanos = Long.MAX_VALUE;

    BrokerConnection(HostPort address, ConnectionSettings settings) {
        this.address = address;
        this.settings = settings;
    }

    /**
     * Connects, fetches the broker's API versions, and authenticates. Throws {@link SourceException} if the broker rejects the connection.
     */
    void open() throws IOException {
        openedAt = System.nanoTime();
        int timeout = Math.toIntExact(settings.timeout().toMillis());
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(true);
        socket.connect(address.toSocketAddress(), timeout / 2);
        socket.setSoTimeout(timeout);
        wire = new Wire(settings.tls().isPresent() ? handshake(settings.tls().get()) : socket, settings.clientId());
        versions = wire.call(
                ReadRequest.API_VERSIONS,
                (short) 0,
                new ApiVersionsRequestData(),
                MAX_VERSIONS_BYTES,
                settings.timeout());
        if (settings.login().isPresent()) {
            // Replace this connection well before the source expires the session (KIP-368).
            SaslLogin.run(this, settings.login().get()).ifPresent(session -> lifetimeNanos = session.toNanos() / 2);
        }
        rejectOldGokafka();
    }

    /** Older releases hold back delayed records and export less state, so a link would silently miss both. */
    private void rejectOldGokafka() throws IOException {
        if (!serves(ReadRequest.FEATURES)) {
            return;
        }
        // This version of ApiVersions omits supported features that start at 0, as the level does in those releases.
        var level = features().finalizedFeatures().find(Feature.LEVEL);
        if (level != null && level.maxVersionLevel() < OLDEST_GOKAFKA_LEVEL) {
            throw new SourceException.Refused(
                    SourceException.Reason.UNSUPPORTED,
                    "source broker " + address
                            + " belongs to a gokafka cluster that is too old for a link (feature level "
                            + level.maxVersionLevel() + ", but at least " + OLDEST_GOKAFKA_LEVEL
                            + " is required): upgrade the source cluster");
        }
    }

    /** The features that the broker supports and that its cluster has finalized. Sends a request on every call. */
    ApiVersionsResponseData features() throws IOException {
        ApiVersionsResponseData answer = call(
                ReadRequest.FEATURES,
                new ApiVersionsRequestData()
                        .setClientSoftwareName("gokafka-link")
                        .setClientSoftwareVersion("unknown"));
        SourceErrors.check(answer.errorCode(), "its features", "Describe");
        return answer;
    }

    private Socket handshake(SSLContext context) throws IOException {
        SSLSocket tls =
                (SSLSocket) context.getSocketFactory().createSocket(socket, address.host(), address.port(), true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(settings.checksHost() ? "HTTPS" : null);
        tls.setSSLParameters(parameters);
        tls.startHandshake();
        return tls;
    }

    HostPort address() {
        return address;
    }

    /** The cluster ID, which is cached once the broker has reported one. Empty until then. */
    String clusterId() throws IOException {
        if (clusterId.isEmpty()) {
            clusterId = Objects.requireNonNullElse(
                    call(ReadRequest.METADATA, Layout.request(List.of())).clusterId(), "");
        }
        return clusterId;
    }

    /** Whether the connection is too old, or has been idle too long, to be reused. */
    boolean isExpired() {
        long now = System.nanoTime();
        return now - openedAt > lifetimeNanos || now - usedAt > MAX_IDLE.toNanos();
    }

    /** Whether the broker supports a version of the request that this class can send. */
    boolean serves(ReadRequest<?, ?> kind) {
        return version(kind) >= 0;
    }

    /** Whether the version that this class sends supports tagged fields. */
    boolean takesTags(ReadRequest<?, ?> kind) {
        return serves(kind) && kind.key.requestHeaderVersion(version(kind)) >= 2;
    }

    private short version(ReadRequest<?, ?> kind) {
        ApiVersionsResponseData.ApiVersion served = versions.apiKeys().find(kind.key.id);
        return served == null || served.maxVersion() < kind.oldest || served.minVersion() > kind.newest
                ? -1
                : (short) Math.min(served.maxVersion(), kind.newest);
    }

    <Q extends ApiMessage, R extends ApiMessage> R call(ReadRequest<Q, R> kind, Q request) throws IOException {
        return call(kind, request, MAX_ANSWER_BYTES, Duration.ZERO);
    }

    /**
     * Sends a request and waits for the response.
     *
     * @param maxBytes the maximum response size
     * @param delay how long the request asks the broker to wait
     */
    <Q extends ApiMessage, R extends ApiMessage> R call(ReadRequest<Q, R> kind, Q request, int maxBytes, Duration delay)
            throws IOException {
        if (wire == null || !serves(kind)) {
            throw new SourceException.Refused(
                    SourceException.Reason.UNSUPPORTED,
                    "source broker " + address + " does not support " + kind.key.name + " version " + kind.oldest
                            + ": a link requires a client listener on a broker running Kafka 2.8 or newer");
        }
        R answer = wire.call(
                kind, version(kind), request, maxBytes, settings.timeout().plus(delay));
        usedAt = System.nanoTime();
        return answer;
    }

    /** Closes the socket underneath TLS, which never blocks. */
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException _) {
            // nothing is lost, because the connection was only used for reads
        }
    }
}
