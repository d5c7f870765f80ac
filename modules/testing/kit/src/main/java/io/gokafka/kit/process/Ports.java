package io.gokafka.kit.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.LinkedHashSet;
import java.util.Random;
import java.util.SequencedSet;
import java.util.stream.IntStream;

/**
 * Free loopback ports for servers that listen later, and again after a restart. The ports lie below 32768, where Linux
 * begins to take ports for outgoing connections. Safe for use by several threads.
 */
public final class Ports {
    private static final int FROM = 12_000;
    private static final int TO = 32_000;
    private static final int ATTEMPTS = 1_000;

    /** Has no seed, so that the runs on one machine keep out of each other's way. */
    private static final Random RANDOM = new Random();

    /** A server that has got a port may not listen yet. */
    private static final SequencedSet<Integer> GIVEN = new LinkedHashSet<>();

    private Ports() {}

    /** A port that nothing listens on, and that is not among the last 10,000 ports that this JVM has got. */
    public static synchronized int next() {
        if (GIVEN.size() > (TO - FROM) / 2) {
            GIVEN.removeFirst();
        }
        for (int i = 0; i < ATTEMPTS; i++) {
            int port = RANDOM.nextInt(FROM, TO);
            if (!GIVEN.contains(port) && isFree(port)) {
                GIVEN.add(port);
                return port;
            }
        }
        throw new IllegalStateException("no free port found between " + FROM + " and " + TO);
    }

    /** Several ports. */
    public static int[] next(int count) {
        return IntStream.generate(Ports::next).limit(count).toArray();
    }

    /** The loopback address with the next port, as {@code host:port}. */
    public static String nextAddress() {
        return "127.0.0.1:" + next();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
