package io.gokafka.common.port;

import io.gokafka.api.config.HeapScale;
import io.gokafka.common.file.FileDescriptors;
import io.gokafka.common.thread.CpuThreads;
import io.gokafka.common.thread.CryptoThreads;
import java.time.Duration;

/**
 * The limits of one {@link PortGuard}.
 *
 * @param name the port's address setting, such as {@code http-addr}, for use in messages
 * @param connections the maximum number of user connections, 1 or more, excluding brokers and unauthenticated connections
 * @param strangers the maximum number of unauthenticated connections, 1 or more
 * @param loginTime the time allowed from accepting a connection to completing its login
 * @param handshakes the threads that run the port's TLS handshakes
 */
public record PortLimits(String name, int connections, int strangers, Duration loginTime, CryptoThreads handshakes) {
    /** The largest token that every port accepts, in bytes. */
    public static final int TOKEN_BYTES = 64 << 10;

    /** How many bytes a connection may send before its login. This is twice what a handshake and the largest token need. */
    public static final int BYTES_BEFORE_LOGIN = 192 << 10;

    /** The maximum request size for a user with no permissions, in bytes. */
    public static final int REQUEST_BYTES_WITHOUT_PERMISSIONS = 4 << 20;

    /** The maximum number of parts (topics, partitions, groups and so on) in one request from a user with no permissions. */
    public static final int PARTS_WITHOUT_PERMISSIONS = 10_000;

    /**
     * The same limit for all other users. Each part uses up to 2 KiB until the response is sent, so this is 262,144 with a 512 MiB heap.
     */
    public static final int PARTS = HeapScale.HEAP.scale(1 << 18);

    /** A request with more parts than this is handled on {@link CpuThreads#REQUESTS}. */
    public static final int CHEAP_PARTS = 1024;

    /** The time allowed for a login on client ports, including the handshake and the delays after wrong passwords. */
    public static final Duration LOGIN_TIME = Duration.ofSeconds(20);

    /** The usual limits of a client port: 512 unauthenticated connections, or what {@link #unauthenticated} allows. */
    public static PortLimits forClients(String name, int connections) {
        return new PortLimits(name, connections, unauthenticated(512), LOGIN_TIME, CryptoThreads.CLIENT_HANDSHAKES);
    }

    /** Lowers a port's usual number of unauthenticated connections to fit a small heap and a sixteenth of the open file limit. */
    public static int unauthenticated(int usual) {
        return FileDescriptors.share(HeapScale.HEAP.shrink(usual), 16, 8);
    }
}
