package io.gokafka.distribution.upgrades;

import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/**
 * Exclusive use of the loopback ports on which a {@link ClusterSample} was recorded. Its brokers have stored each other's addresses, and
 * an upgrade does not change them.
 *
 * <p>Each sample has its own block, below the range of {@code FreePorts}. The block's first port is only a lock, so tests that open the
 * same sample take turns, even if they belong to different builds.
 */
record RecordedPorts(ServerSocket lock) implements AutoCloseable {
    private static final int PER_BROKER = 4;
    private static final Duration TURN_TIMEOUT = Duration.ofMinutes(20);

    /** Waits for the block. Fails if another program listens on one of its ports, because the brokers would connect to it. */
    static RecordedPorts reserve(ClusterSample sample) throws IOException {
        AtomicReference<ServerSocket> lock = new AtomicReference<>();
        Await.until("no other test holds port " + sample.firstPort, TURN_TIMEOUT, () -> {
            lock.set(listen(sample.firstPort));
            return true;
        });
        RecordedPorts ports = new RecordedPorts(lock.get());
        for (int broker = 0; broker < sample.storages().size(); broker++) {
            for (int port : ports.of(broker)) {
                try {
                    listen(port).close();
                } catch (IOException e) {
                    ports.close();
                    throw new IOException(sample + " needs port " + port + "; stop the program that uses it", e);
                }
            }
        }
        return ports;
    }

    /** The ports of the broker with this index. */
    int[] of(int broker) {
        int first = lock.getLocalPort() + 1 + broker * PER_BROKER;
        return IntStream.range(first, first + PER_BROKER).toArray();
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
