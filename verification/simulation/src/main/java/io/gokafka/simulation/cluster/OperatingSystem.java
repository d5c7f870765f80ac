package io.gokafka.simulation.cluster;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.security.Tls;
import io.gokafka.broker.disk.DiskSpace;
import io.gokafka.broker.http.HttpHandler;
import io.gokafka.broker.http.HttpServer;
import io.gokafka.simulation.loader.Replaces;
import io.gokafka.simulation.runtime.SimulatedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Stand-ins for the sockets and files that a broker uses besides its plugins. The HTTP port never gets a connection. The small files of a
 * data directory are real, and are not synced.
 */
public final class OperatingSystem {
    private static final String FILE = "java.nio.channels.FileChannel";
    private static final long DISK_BYTES = 1L << 40;

    private OperatingSystem() {}

    @Replaces("io.gokafka.broker.http.HttpServer")
    public static HttpServer start(HostPort address, HttpHandler handler, Security security) {
        return new HttpServer() {
            @Override
            public HostPort boundAddress() {
                return new HostPort(address.host(), Machine.HTTP_PORT);
            }

            @Override
            public void close() {}
        };
    }

    @Replaces("io.gokafka.broker.http.HttpBootstrap")
    public static Optional<List<HostPort>> ask(HostPort address, String transport, Optional<Tls> tls) {
        return Optional.empty();
    }

    /** The garbage collections of the real JVM take no simulated time. */
    @Replaces("io.gokafka.broker.feature.management.incident.PauseWatch")
    public static long collectionMillis() {
        return 0;
    }

    /** The lock of a data directory ends with the process. */
    @Replaces(FILE)
    public static FileChannel open(Path file, Set<? extends OpenOption> options, FileAttribute<?>[] attributes)
            throws IOException {
        FileChannel channel = file.getFileSystem().provider().newFileChannel(file, options, attributes);
        SimulatedProcess.current().atDeath(() -> {
            try {
                channel.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return channel;
    }

    @Replaces(FILE)
    public static void force(FileChannel channel, boolean metaData) {
        if (!metaData) { // the disk's probe; the operator's tools sync the metadata of a file too
            BrokerProcess.current().machine().disk().awaitAnswer();
        }
    }

    /** Simulated threads have no carriers. */
    @Replaces("io.gokafka.broker.disk.SlowWrites")
    public static void spareCarriers(int spare) {}

    @Replaces("io.gokafka.broker.disk.DiskSpace$Probe")
    public static DiskSpace.Probe of(Path directory) {
        Disk disk = BrokerProcess.current().machine().disk();
        return new DiskSpace.Probe() {
            @Override
            public long usable() {
                return disk.isFull() ? 0 : DISK_BYTES;
            }

            @Override
            public long total() {
                return DISK_BYTES;
            }
        };
    }
}
