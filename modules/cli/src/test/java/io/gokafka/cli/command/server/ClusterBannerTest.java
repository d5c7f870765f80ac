package io.gokafka.cli.command.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.HostPort;
import io.gokafka.cli.args.Plain;
import io.gokafka.cli.command.shared.Connector;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.io.StopSignal;
import io.gokafka.cli.io.Terminal;
import io.gokafka.launcher.local.ApiPort;
import io.gokafka.launcher.local.Node;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterBannerTest {
    @Test
    void plaintextClusterPointsKafkaClientsAtTheGrpcPort() {
        String banner = banner(Optional.of(at(29092)), true);

        assertTrue(banner.contains("\nKafka clients:  bootstrap.servers=localhost:9092 ("), banner);
    }

    @Test
    void securedClusterPointsKafkaClientsAtTheKafkaPort() {
        String banner = banner(Optional.of(at(29092)), false);

        assertTrue(banner.contains("\nKafka clients:  bootstrap.servers=127.0.0.1:29092\n"), banner);
    }

    @Test
    void clusterWithoutAKafkaPortShowsNoBootstrapServers() {
        String banner = banner(Optional.empty(), true);

        assertFalse(banner.contains("bootstrap.servers"), banner);
    }

    @Test
    void showsTheAddressOfTheRestApi() {
        String banner = banner(Optional.empty(), true);

        assertTrue(banner.contains("\nREST API:       http://127.0.0.1:28080\n"), banner);
    }

    private static String banner(Optional<HostPort> kafka, boolean isPlaintext) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        Terminal terminal =
                new Terminal(InputStream.nullInputStream(), Terminal.Source.NOTHING, new Output(out), err, Map.of());
        Connector offline = _ -> {
            throw CliException.failed("no cluster");
        };
        Invocation invocation = new Invocation(terminal, new Plain("", List.of()), offline, new StopSignal());
        Node node = new Node(
                "node1", at(9092), kafka, at(19092), at(8080), Path.of("data"), Map.of(ApiPort.REST, at(28080)));

        new ClusterBanner(Path.of("bin/gokafka"), List.of(node), List.of(1L), "http://", isPlaintext)
                .print(invocation, Optional.empty(), false);

        return out.toString(StandardCharsets.UTF_8);
    }

    private static HostPort at(int port) {
        return new HostPort("127.0.0.1", port);
    }
}
