package io.gokafka.launcher.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.gokafka.api.HostPort;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last start failed before the brokers became members, so their directories exist but hold nothing that matters. */
class HalfStartedClusterTest {
    @TempDir
    private Path folder;

    /** If they started together, as members do, each would bootstrap its own cluster. */
    @Test
    void oneBrokerBeginsTheClusterBeforeTheOthersAreStarted() throws IOException {
        Path launcher = Files.writeString(folder.resolve("launcher"), "#!/bin/sh\necho \"$@\"\n");
        assertTrue(launcher.toFile().setExecutable(true));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(output, true, StandardCharsets.UTF_8);
        HttpServer notReady = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        notReady.start();
        try {
            HostPort address = new HostPort("127.0.0.1", notReady.getAddress().getPort());
            List<Node> nodes = List.of(halfStarted("node1", address), halfStarted("node2", address));
            LocalCluster cluster = new LocalCluster(launcher, nodes, List.of(), err);
            assertThrows(LaunchException.class, cluster::start); // the launcher starts nothing
            cluster.stop();
        } finally {
            notReady.stop(0);
        }

        List<String> lines = output.toString(StandardCharsets.UTF_8).lines().toList();
        assertEquals(1, lines.size(), lines::toString);
        assertTrue(lines.getFirst().startsWith("node1 | "), lines::toString);
        assertFalse(lines.getFirst().contains("raft-peers"), lines::toString);
    }

    private Node halfStarted(String id, HostPort address) throws IOException {
        Path data = Files.createDirectories(folder.resolve(id));
        Files.createFile(data.resolve(".lock"));
        return new Node(id, address, Optional.empty(), address, address, data);
    }
}
