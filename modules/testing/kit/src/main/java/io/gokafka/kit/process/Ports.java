package io.gokafka.kit.process;

import io.gokafka.tck.consensus.FreePorts;
import java.util.stream.IntStream;

/** Free loopback ports, as the flags of servers need them. Safe for use by several threads. */
public final class Ports {
    private Ports() {}

    /** As {@link FreePorts#next}. */
    public static int next() {
        return FreePorts.next();
    }

    /** Several ports. */
    public static int[] next(int count) {
        return IntStream.generate(Ports::next).limit(count).toArray();
    }

    /** The loopback address with the next port, as {@code host:port}. */
    public static String nextAddress() {
        return "127.0.0.1:" + next();
    }
}
