package io.gokafka.launcher.local;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.HostPort;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class LocalClusterTest {
    @TempDir
    private Path folder;

    /** Their ports may all have changed since the last run. */
    @Test
    void membersAreToldWhereTheOthersListenNow() throws IOException {
        Path launcher = Files.writeString(folder.resolve("launcher"), "#!/bin/sh\necho \"$@\"\n");
        assertTrue(launcher.toFile().setExecutable(true));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(output, true, StandardCharsets.UTF_8);
        LocalCluster cluster =
                new LocalCluster(launcher, List.of(member("node1", 1), member("node2", 11)), List.of("--debug"), err);

        assertThrows(LaunchException.class, cluster::start); // the launcher starts nothing
        cluster.awaitEnd(); // each prints its arguments before it is stopped
        cluster.stop();

        List<String> lines = output.toString(StandardCharsets.UTF_8).lines().toList();
        String told = " --set raft-peers=node1@127.0.0.1:3,node2@127.0.0.1:13 --debug";
        for (String node : List.of("node1 | ", "node2 | ")) {
            assertTrue(lines.stream().anyMatch(l -> l.startsWith(node) && l.endsWith(told)), lines::toString);
        }
    }

    @Test
    @Timeout(30)
    void slowBrokerIsWaitedForWhileItLives() throws IOException {
        // The broker exits once the cluster's clock has passed five minutes.
        Path end = folder.resolve("end");
        Path launcher = Files.writeString(
                folder.resolve("launcher"),
                "#!/bin/sh\nuntil [ -e '" + end + "' ]; do sleep 0.05; done\necho last words\nexit 7\n");
        assertTrue(launcher.toFile().setExecutable(true));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        AtomicLong minutes = new AtomicLong();
        LongSupplier clock = () -> {
            if (minutes.get() == 6) {
                assertTrue(end.toFile().mkdir());
            }
            return TimeUnit.MINUTES.toNanos(minutes.getAndIncrement());
        };
        LocalCluster cluster = new LocalCluster(
                launcher,
                List.of(member("node1", 1)),
                List.of(),
                new PrintStream(output, true, StandardCharsets.UTF_8),
                clock);

        try {
            LaunchException failure = assertThrows(LaunchException.class, cluster::start);

            assertTrue(String.valueOf(failure.getMessage()).startsWith("node1 exited with code 7"));
            String told = output.toString(StandardCharsets.UTF_8);
            assertTrue(told.contains("cluster | still waiting for node1 after 300 s"), told);
            assertTrue(told.contains("node1 | last words"), told);
        } finally {
            cluster.stop();
        }
    }

    private Node member(String id, int port) throws IOException {
        Path data = Files.createDirectories(folder.resolve(id));
        Files.createFile(data.resolve("broker.properties"));
        return new Node(id, at(port), Optional.of(at(port + 1)), at(port + 2), at(port + 3), data);
    }

    private static HostPort at(int port) {
        return new HostPort("127.0.0.1", port);
    }
}
