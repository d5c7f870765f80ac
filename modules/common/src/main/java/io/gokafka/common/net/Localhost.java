package io.gokafka.common.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;

/**
 * The name {@code localhost} resolves to both 127.0.0.1 and ::1. Some clients try only one of the two; kcat, for example, exits if ::1
 * refuses the connection. A client listener on 127.0.0.1 should therefore also listen on ::1, where the system allows it. A pure function.
 */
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
