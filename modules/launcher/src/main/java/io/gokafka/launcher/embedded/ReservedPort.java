package io.gokafka.launcher.embedded;

import io.gokafka.api.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * A free port on loopback, which stays a broker's own across restarts. A socket that is bound and does not listen holds the port: the system
 * refuses connections to the port, and gives the port to nobody who asks for a free one.
 *
 * <p>Threading: for one thread at a time.
 */
final class ReservedPort implements AutoCloseable {
    static final String HOST = "127.0.0.1";

    /** Linux lets a listener bind beside the holding socket. */
    private static final boolean CAN_SHARE = System.getProperty("os.name", "").equals("Linux");

    private final Socket holder = new Socket();
    private final HostPort address;

    ReservedPort() throws IOException {
        try {
            holder.setReuseAddress(CAN_SHARE);
            holder.bind(new InetSocketAddress(HOST, 0));
        } catch (IOException e) {
            holder.close();
            throw e;
        }
        address = new HostPort(HOST, holder.getLocalPort());
    }

    HostPort address() {
        return address;
    }

    /** Lets a listener bind the port. On other systems than Linux, that ends the reservation. */
    void allowListener() {
        if (!CAN_SHARE) {
            close();
        }
    }

    @Override
    public void close() {
        Sockets.close(holder);
    }
}
