package io.gokafka.launcher.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PortsTest {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final List<Node> NODES =
            List.of(new Node("node1", ANY, Optional.empty(), ANY, ANY, Path.of("data")));

    @Test
    void theRegistrysDefaultPortGivesWayAndANamedPortIsReported() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            int port = taken.getLocalPort();

            Node node = Ports.withFree(ApiPort.REGISTRY, NODES, port).getFirst();
            assertNotEquals(Optional.of(port), node.address(ApiPort.REGISTRY).map(HostPort::port));
            node.address(ApiPort.REGISTRY)
                    .ifPresent(address -> assertEquals(
                            "registry-addr=" + address,
                            node.arguments(List.of()).getLast()));

            LaunchException rejection =
                    assertThrows(LaunchException.class, () -> Ports.check(Ports.with(ApiPort.REGISTRY, NODES, port)));
            assertTrue(String.valueOf(rejection.getMessage()).contains("127.0.0.1:" + port), rejection.getMessage());
        }
    }
}
