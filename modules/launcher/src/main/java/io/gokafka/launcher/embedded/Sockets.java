package io.gokafka.launcher.embedded;

import java.io.Closeable;
import java.io.IOException;

/** Closes sockets whose data is not needed. */
final class Sockets {
    private static final System.Logger LOG = System.getLogger(Sockets.class.getName());

    private Sockets() {}

    static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Failed to close a socket: {0}", e);
        }
    }
}
