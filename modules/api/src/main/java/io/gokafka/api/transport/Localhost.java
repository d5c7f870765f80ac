package io.gokafka.api.transport;

import io.gokafka.api.stability.Internal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;

/**
 * The name {@code localhost} stands for 127.0.0.1 and for ::1. Some clients try only one of the two: kcat exits when ::1 refuses the
 * connection. So a listener for clients on 127.0.0.1 should listen on ::1 too, where the system allows that. Pure.
 */
@Internal
public final class Localhost {
    private static final InetAddress IPV4 = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress IPV6 = InetAddress.ofLiteral("::1");

    private Localhost() {}

    /** The same port on ::1, if a socket is bound to 127.0.0.1; otherwise empty. */
    public static Optional<InetSocketAddress> ipv6Beside(SocketAddress bound) {
        return bound instanceof InetSocketAddress address && IPV4.equals(address.getAddress())
                ? Optional.of(new InetSocketAddress(IPV6, address.getPort()))
                : Optional.empty();
    }
}
