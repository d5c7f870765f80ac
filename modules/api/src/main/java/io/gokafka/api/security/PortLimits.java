package io.gokafka.api.security;

import io.gokafka.api.config.FileDescriptors;
import io.gokafka.api.config.HeapScale;
import io.gokafka.api.stability.Internal;
import io.gokafka.api.tls.CryptoThreads;
import java.time.Duration;

/**
 * The numbers of one {@link PortGuard}.
 *
 * @param name the setting of the port's address, such as {@code http-addr}; for messages
 * @param connections how many connections of users may be open; 1 or more. Excludes brokers and unauthenticated connections
 * @param strangers how many connections may be open before authenticating; 1 or more
 * @param loginTime from the accept to the end of the login
 * @param handshakes the threads that compute the port's TLS handshakes
 */
@Internal
public record PortLimits(String name, int connections, int strangers, Duration loginTime, CryptoThreads handshakes) {
    /** The largest token that every port takes, in bytes. */
    public static final int TOKEN_BYTES = 64 << 10;

    /** How many bytes a connection may send before its login. A handshake and the largest token fit twice. */
    public static final int BYTES_BEFORE_LOGIN = 192 << 10;

    /** The largest request of a user who has no right at all, in bytes. */
    public static final int REQUEST_BYTES_WITHOUT_RIGHTS = 4 << 20;

    /** How many parts (topics, partitions, groups and the like) one request of a user who has no right at all may have. */
    public static final int PARTS_WITHOUT_RIGHTS = 10_000;

    /** The same for all other users. A part takes up to 2 KiB until it is answered, so this is 262,144 with a heap of 512 MiB. */
    public static final int PARTS = HeapScale.HEAP.scale(1 << 18);

    /** A request with more parts than this is handled on {@link CpuThreads#REQUESTS}. */
    public static final int CHEAP_PARTS = 1024;

    /** The time to log in on the ports of clients. It includes the handshake and the pauses after wrong passwords. */
    public static final Duration LOGIN_TIME = Duration.ofSeconds(20);

    /** The usual limits of a port for clients: 512 unauthenticated connections, or what {@link #unauthenticated} allows. */
    public static PortLimits forClients(String name, int connections) {
        return new PortLimits(name, connections, unauthenticated(512), LOGIN_TIME, CryptoThreads.CLIENT_HANDSHAKES);
    }

    /** Lowers a port's usual number of unauthenticated connections to fit a small heap and a sixteenth of the open file limit. */
    public static int unauthenticated(int usual) {
        return FileDescriptors.share(HeapScale.HEAP.shrink(usual), 16, 8);
    }
}
