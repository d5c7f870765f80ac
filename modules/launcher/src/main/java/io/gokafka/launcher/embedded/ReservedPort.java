package io.gokafka.launcher.embedded;

import io.gokafka.api.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * A free loopback port that a broker keeps across restarts. A socket that is bound but not listening holds it, so the OS refuses
 * connections to the port and does not hand it out as a free one.
 *
 * <p>Not thread-safe.
 */
final class ReservedPort implements AutoCloseable {
    static final String HOST = "127.0.0.1";

    /** Linux lets a listener bind alongside the holding socket. */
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

    /** Lets a listener bind the port. Outside Linux, this ends the reservation. */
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
