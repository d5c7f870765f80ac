package io.gokafka.common.net;

import io.gokafka.api.HostPort;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The advertised address {@code auto}, for a single broker in a container. Clients on the Docker host appear to come from the network's
 * gateway, and are directed to {@code localhost}. Any other client in one of the broker's IPv4 subnets is another container, and is
 * directed to the broker's address in that subnet.
 *
 * <p>Threading: thread-safe.
 */
public final class AutoAddress {

    /** The value of the setting. */
    public static final String SETTING = "auto";

    /** The host that the broker registers, and advertises to all other clients. */
    public static final String HOST = "localhost";

    /** A running container can be connected to additional networks. */
    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final Path ROUTES = Path.of("/proc/net/route");
    private static final int GATEWAY_COLUMN = 2;

    /** One of this host's addresses, and the length of its subnet's prefix in bits. */
    record Subnet(Inet4Address own, int prefixLength) {

        boolean contains(int address) {
            return Integer.numberOfLeadingZeros(address ^ bits(own)) >= prefixLength;
        }
    }

    record Networks(List<Subnet> subnets, Set<Integer> gateways, long readAt) {

        Optional<String> hostFor(Inet4Address client) {
            int address = bits(client);
            // With rootless Podman, clients on the host appear to come from the container's own address.
            return gateways.contains(address)
                    ? Optional.empty()
                    : subnets.stream()
                            .filter(subnet ->
                                    subnet.contains(address) && !subnet.own().equals(client))
                            .map(subnet -> subnet.own().getHostAddress())
                            .findFirst();
        }
    }

    private volatile Networks networks;

    /** Reads this host's addresses and routes. */
    public AutoAddress() {
        networks = read();
    }

    /**
     * The host that replaces {@link #HOST} for a client; empty if there is none. Makes no DNS lookup.
     *
     * @param remote the client's IP address and port
     */
    public Optional<String> hostFor(String remote) {
        if (System.nanoTime() - networks.readAt() > MAX_AGE_NANOS) {
            networks = read();
        }
        try {
            Inet4Address client = Inet4Address.ofLiteral(HostPort.parse(remote).host());
            return client.isLoopbackAddress() ? Optional.empty() : networks.hostFor(client);
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // IPv6
        }
    }

    /** An advertised address as a client with this {@linkplain #hostFor replacement} host should see it. */
    public static HostPort seenWith(Optional<String> host, HostPort advertised) {
        return host.isPresent() && advertised.host().equals(HOST)
                ? new HostPort(host.get(), advertised.port())
                : advertised;
    }

    /**
     * Without the routes, as on systems other than Linux, a gateway would be mistaken for a container, so all clients get {@link #HOST}.
     */
    private static Networks read() {
        try {
            List<Subnet> subnets = NetworkInterface.networkInterfaces()
                    .flatMap(each -> each.getInterfaceAddresses().stream())
                    .filter(each -> each.getAddress() instanceof Inet4Address)
                    .map(each -> new Subnet((Inet4Address) each.getAddress(), each.getNetworkPrefixLength()))
                    .toList();
            return new Networks(subnets, gateways(Files.readAllLines(ROUTES)), System.nanoTime());
        } catch (IOException _) {
            return new Networks(List.of(), Set.of(), System.nanoTime());
        }
    }

    /** Linux prints each address in hexadecimal, in native byte order. */
    static Set<Integer> gateways(List<String> routes) {
        return routes.stream()
                .skip(1)
                .map(line -> Integer.parseUnsignedInt(line.split("\\s+", -1)[GATEWAY_COLUMN], 16))
                .map(address -> ByteOrder.nativeOrder().equals(ByteOrder.LITTLE_ENDIAN)
                        ? Integer.reverseBytes(address)
                        : address)
                .collect(Collectors.toSet());
    }

    private static int bits(Inet4Address address) {
        return ByteBuffer.wrap(address.getAddress()).getInt();
    }
}
