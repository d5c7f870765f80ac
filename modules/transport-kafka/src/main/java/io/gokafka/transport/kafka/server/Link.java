package io.gokafka.transport.kafka.server;

import io.gokafka.api.security.Session;
import io.gokafka.api.tls.TlsChannel;
import io.gokafka.transport.kafka.api.Login;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;

/**
 * One connection's socket, with its TLS and its login. The connection's reader lets the client in; any thread may ask about it and close.
 */
final class Link {
    private static final System.Logger LOG = System.getLogger(Link.class.getName());

    /** For the handshake and the login together, with the pauses after wrong passwords. */
    private static final Duration LOGIN_TIME = Duration.ofSeconds(20);

    private static final int SMALL_BUFFER = 100 << 10;

    private final SocketChannel socket;
    private final String remote;
    private final Entrance entrance;
    private final Optional<TlsChannel> tls;
    private final LongSupplier nanos;
    private final long accepted;
    private volatile Optional<Login> login = Optional.empty();

    Link(SocketChannel socket, String remote, Entrance entrance, LongSupplier nanos) {
        this.socket = socket;
        this.remote = remote;
        this.entrance = entrance;
        this.nanos = nanos;
        tls = entrance.encrypt(socket);
        accepted = nanos.getAsLong();
    }

    ReadableByteChannel in() {
        return tls.isPresent() ? tls.get() : socket;
    }

    GatheringByteChannel out() {
        return tls.isPresent() ? tls.get() : socket;
    }

    boolean isPlain() {
        return entrance.protocol() == Protocol.PLAINTEXT;
    }

    /** See {@link Entrance#enter}. */
    Login enter() throws IOException {
        try {
            Login begun = entrance.enter(tls, remote);
            login = Optional.of(begun);
            return begun;
        } catch (SSLException e) {
            entrance.security().handshakeFailed(remote, e);
            socket.shutdownOutput();
            Signpost.awaitEnd(socket.socket()); // a reset would take the alert with it
            throw e;
        }
    }

    /** Answers a message of a login that came without a request around it. */
    void answerBare(byte[] answer) throws IOException {
        out().write(ByteBuffer.allocate(Integer.BYTES + answer.length)
                .putInt(answer.length)
                .put(answer)
                .flip());
    }

    /** Whether the handshake or the first login is still to be completed. */
    boolean isEntering() {
        return !isPlain() && socket.isOpen() && login.flatMap(Login::session).isEmpty();
    }

    /** Empty until the client has {@linkplain #enter entered}. */
    Optional<Login> login() {
        return login;
    }

    /** Why the client may not stay, if it may not. */
    Optional<String> objection() {
        if (isEntering() && nanos.getAsLong() - accepted > LOGIN_TIME.toNanos()) {
            return Optional.of("it has not logged in within " + LOGIN_TIME.toSeconds() + " s");
        }
        return login.flatMap(Login::session).flatMap(Session::ended);
    }

    /** Logs why the connection ends. */
    void refused(String why) {
        entrance.security()
                .refused(
                        remote,
                        login.flatMap(Login::session)
                                        .map(session -> "user '" + session.user() + "': ")
                                        .orElse("")
                                + why);
    }

    /** From now on the system buffers as little of the client's requests as for a Kafka broker by default. */
    void limitReceiveBuffer() throws IOException {
        socket.setOption(StandardSocketOptions.SO_RCVBUF, SMALL_BUFFER);
    }

    /** Sends TLS's notice of the end, without which some clients report an error. May block. */
    void sayGoodbye() {
        try {
            if (tls.isPresent() && login.isPresent()) {
                tls.get().shutdownOutput();
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "{0} has left first: {1}", remote, e.getMessage());
        }
    }

    void close() {
        try {
            in().close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "connection of {0} does not close: {1}", remote, e.getMessage());
        }
    }
}
