package io.gokafka.consensus.stack;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.common.time.Deadline;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/** Listens on the replication address without a channel, to detect whether other brokers are trying to connect. Never responds. */
public final class PeerCalls {
    private static final System.Logger LOG = System.getLogger(PeerCalls.class.getName());

    /** JGroups begins each connection with these bytes. A port scan or a TCP probe does not. */
    private static final byte[] GREETING = "bela".getBytes(StandardCharsets.US_ASCII);

    private static final int GREETING_MILLIS = 500;

    /** The first TLS handshakes of a new process take seconds on a busy machine. The peer may time out and reconnect. */
    private static final Duration FOR_HANDSHAKES = Duration.ofSeconds(20);

    private PeerCalls() {}

    /** See {@link io.gokafka.api.consensus.ConsensusProvider#awaitPeer}. */
    public static boolean await(HostPort bind, Security security, Duration atMost) {
        try (PeerListener listener = new PeerListener(security)) {
            listener.setReuseAddress(true);
            listener.bind(new InetSocketAddress(InetAddress.getByName(bind.host()), bind.port()));
            return awaitBroker(listener, atMost);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot listen on {0}: {1}", bind, e.getMessage());
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    static boolean awaitBroker(PeerListener listener, Duration atMost) throws InterruptedException {
        return awaitGreeting(listener, atMost)
                || (listener.wasCalledWithTls() && awaitGreeting(listener, FOR_HANDSHAKES));
    }

    private static boolean awaitGreeting(PeerListener listener, Duration atMost) throws InterruptedException {
        Deadline deadline = Deadline.in(atMost);
        while (true) {
            Optional<Socket> caller = listener.accept(deadline.remaining());
            if (caller.isEmpty() || greets(caller.get())) {
                return caller.isPresent();
            }
        }
    }

    private static boolean greets(Socket caller) {
        try (caller) {
            caller.setSoTimeout(GREETING_MILLIS);
            return Arrays.equals(GREETING, caller.getInputStream().readNBytes(GREETING.length));
        } catch (IOException e) {
            return false;
        }
    }
}
