package io.gokafka.tck.consensus;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.LinkedHashSet;
import java.util.Random;
import java.util.SequencedSet;

/**
 * Finds free ports for servers that will listen later. It avoids those that the system may give to outgoing connections in the meantime,
 * which on Linux start at 32768. Thread-safe.
 */
public final class FreePorts {
    private static final int FROM = 12_000;
    private static final int TO = 32_000;
    private static final int ATTEMPTS = 1_000;

    private static final Random RANDOM =
            new Random(); // concurrent test runs on one machine stay out of each other's way
    private static final SequencedSet<Integer> GIVEN = new LinkedHashSet<>();

    private FreePorts() {}

    /** A loopback port that nothing listens on now, and that is not among the last 10,000 handed out. */
    public static synchronized int next() {
        if (GIVEN.size() > (TO - FROM) / 2) {
            GIVEN.removeFirst();
        }
        for (int i = 0; i < ATTEMPTS; i++) {
            int port = RANDOM.nextInt(FROM, TO);
            // The probe binds the port, and would disturb a server that is about to listen there.
            if (!GIVEN.contains(port) && isFree(port)) {
                GIVEN.add(port);
                return port;
            }
        }
        throw new IllegalStateException("no free port found between " + FROM + " and " + TO);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false; // the port is in use
        }
    }
}
