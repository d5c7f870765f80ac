package io.gokafka.common.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.Inet4Address;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
final class AutoAddressTest {

    /** As a little-endian machine prints a default route through 172.18.0.1. */
    private static final List<String> ROUTES = List.of(
            "Iface\tDestination\tGateway \tFlags", "eth0\t00000000\t010012AC\t0003", "eth0\t000012AC\t00000000\t0001");

    @ParameterizedTest
    @CsvSource({
        "172.18.0.3, 172.18.0.2, another container",
        "10.5.0.200, 10.5.0.7, a container in the second network",
        "172.18.0.1, , the host through a published port",
        "172.18.0.2, , the container itself",
        "10.5.1.200, , another machine"
    })
    void onlyOtherContainersAreSentToTheContainersAddress(String client, @Nullable String expected, String who) {
        AutoAddress.Networks networks = new AutoAddress.Networks(
                List.of(
                        new AutoAddress.Subnet(Inet4Address.ofLiteral("172.18.0.2"), 16),
                        new AutoAddress.Subnet(Inet4Address.ofLiteral("10.5.0.7"), 24)),
                AutoAddress.gateways(ROUTES),
                0);
        assertEquals(Optional.ofNullable(expected), networks.hostFor(Inet4Address.ofLiteral(client)), who);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.5:4000", "[::1]:4000", "local"})
    void otherClientsKeepLocalhost(String remote) {
        assertEquals(Optional.empty(), new AutoAddress().hostFor(remote));
    }
}
