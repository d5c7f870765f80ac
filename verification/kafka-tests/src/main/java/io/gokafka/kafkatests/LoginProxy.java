package io.gokafka.kafkatests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.IntegrationTestUtils;

/** A plaintext port on loopback. Each connection logs in at a broker by SCRAM, and is then passed through unchanged. */
final class LoginProxy {
    static final String PASSWORD = "password of the proxy";

    private final ServerSocket server = listen();
    private final int brokerPort;
    private final String user;

    LoginProxy(int brokerPort, String user) {
        this.brokerPort = brokerPort;
        this.user = user;
        Thread.startVirtualThread(this::accept);
    }

    private static ServerSocket listen() {
        try {
            return new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int port() {
        return server.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = server.accept();
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException _) {
            // The test has ended.
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort)) {
            logIn(broker);
            Thread.startVirtualThread(() -> copy(client, broker));
            copy(broker, client);
        } catch (IOException | NoSuchAlgorithmException e) {
            System.err.println("no login as " + user + ": " + e);
        }
    }

    private void logIn(Socket broker) throws IOException, NoSuchAlgorithmException {
        broker.setTcpNoDelay(true);
        IntegrationTestUtils.sendAndReceive(
                new SaslHandshakeRequest.Builder(new SaslHandshakeRequestData().setMechanism("SCRAM-SHA-256")).build(),
                broker);
        ScramSaslClient scram = new ScramSaslClient(
                ScramMechanism.SCRAM_SHA_256, callbacks -> List.of(callbacks).forEach(this::answer));
        for (byte[] sent = scram.evaluateChallenge(new byte[0]); !scram.isComplete(); ) {
            SaslAuthenticateResponse response = IntegrationTestUtils.sendAndReceive(
                    new SaslAuthenticateRequest.Builder(new SaslAuthenticateRequestData().setAuthBytes(sent)).build(),
                    broker);
            sent = scram.evaluateChallenge(response.saslAuthBytes());
        }
    }

    private void answer(Callback callback) {
        switch (callback) {
            case NameCallback name -> name.setName(user);
            case PasswordCallback password -> password.setPassword(PASSWORD.toCharArray());
            default -> {}
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    void close() {
        Utils.closeQuietly(server, "the proxy");
    }
}
