package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.client.ClientConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One properties file works for Kafka's tools, kcat and these commands. */
class CommandConfigTest {
    private final FakeCluster cluster = new FakeCluster();
    private final List<ClientConfig> used = new ArrayList<>();
    private final Shell shell = new Shell(config -> {
        used.add(config);
        return cluster.connect(ClientConfig.of("127.0.0.1:9092")); // the fake has no TLS
    });

    @TempDir
    private Path folder;

    @Test
    void fileNamesTheClusterUnlessAFlagOrTheEnvironmentDoes() throws IOException {
        String file = file("bootstrap.servers = PLAINTEXT://one:1, two:2,\n");

        assertEquals("[one:1, two:2]", servers("--command-config", file));
        assertEquals("[flag:3]", servers("--command-config", file, "--bootstrap-server", "flag:3"));
        shell.environment(Map.of("GOKAFKA_COMMAND_CONFIG", file));
        assertEquals("[one:1, two:2]", servers());
        shell.environment(Map.of("GOKAFKA_BOOTSTRAP_SERVER", "variable:4"));
        assertEquals("[variable:4]", servers("--command-config", file));
    }

    @Test
    void fileWithoutAddressesLeavesTheDefault() throws IOException {
        assertEquals("[127.0.0.1:9092]", servers("--command-config", file("acks=all\n")));
    }

    @Test
    void fileWithoutAddressesGivesItsLoginToTheContextInUse() throws IOException {
        shell.environment(Map.of("XDG_CONFIG_HOME", folder.toString()));
        shell.run("contexts", "add", "prod", "-b", "prod:1");
        shell.run("contexts", "use", "prod");

        assertEquals("[prod:1]", servers("--command-config", file("security.protocol=SSL\n")));
        assertTrue(used.getLast().security().isPresent());
        assertEquals("[own:2]", servers("--command-config", file("bootstrap.servers=own:2\n")));
    }

    @Test
    void byteOrderMarkCrLfAndQuotesAreAccepted() throws IOException {
        String file =
                file("\ufeffbootstrap.servers=\"one:1\"\r\n# f\u00fcr Tests\r\nsecurity.protocol='PLAINTEXT'\r\n");

        assertEquals("[one:1]", servers("--command-config", file));
    }

    @Test
    void fileThatIsNotUtf8IsRejectedWithItsLine() throws IOException {
        Path file = Files.writeString(
                folder.resolve("latin1.properties"),
                "bootstrap.servers=one:1\n# f\u00fcr Tests\n",
                StandardCharsets.ISO_8859_1);

        Shell.Result result = shell.run("topics", "list", "--command-config", file.toString());

        assertTrue(result.code() != 0 && result.err().contains("line 2 of " + file), result.err());
    }

    @Test
    void fileOfLibrdkafkaIsTaken() throws IOException {
        String file = file("""
                metadata.broker.list=one:1
                security.protocol=sasl_ssl
                sasl.mechanisms=PLAIN
                sasl.username=ann
                sasl.password=secret
                ssl.ca.location=probe
                """);

        assertEquals("[one:1]", servers("--command-config", file));
        assertTrue(used.getLast().security().isPresent());
    }

    @Test
    void wrongAddressIsToldWithItsFile() throws IOException {
        String file = file("bootstrap.servers=nowhere\n");

        Shell.Result result = shell.run("topics", "list", "--command-config", file);

        assertEquals(2, result.code());
        assertTrue(result.err().startsWith("gokafka: bootstrap.servers in " + file + ": 'nowhere' is"), result.err());
    }

    @Test
    void aVariableThatOverridesTheFileIsNamed() throws IOException {
        shell.environment(Map.of("GOKAFKA_BOOTSTRAP_SERVER", "prod:1"));
        assertTrue(shell.run("topics", "list", "--command-config", file("bootstrap.servers=test:1"))
                .err()
                .contains("connecting to prod:1"));
        assertEquals(
                "",
                shell.run("topics", "list", "--command-config", file("bootstrap.servers=prod:1,prod:2"))
                        .err());
    }

    @Test
    void aContextIsPrivateAndYieldsOnlyToWhatScriptsSet() throws IOException {
        shell.environment(Map.of("XDG_CONFIG_HOME", folder.toString()));
        shell.run(
                "contexts",
                "add",
                "prod",
                "-b",
                "prod:1",
                "--command-config",
                file("bootstrap.servers=old:1\nssl.ca.location = ca.pem\nssl.key.location=/key.pem"));
        Path saved = folder.resolve("gokafka/contexts/prod.properties");
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(saved)));
        assertEquals(
                "ssl.ca.location = " + Path.of("ca.pem").toAbsolutePath()
                        + "\nssl.key.location=/key.pem\n\nbootstrap.servers=prod:1\n",
                Files.readString(saved));
        assertEquals("[127.0.0.1:9092]", servers());
        shell.run("contexts", "use", "prod");
        assertEquals("[prod:1]", servers());
        assertEquals(
                2,
                shell.run("topics", "list", "--context", "prod", "-b", "test:1").code());
        assertEquals(2, shell.run("contexts", "add", "../prod", "-b", "test:1").code());

        shell.environment(Map.of("XDG_CONFIG_HOME", folder.toString(), "GOKAFKA_BOOTSTRAP_SERVER", "variable:4"));
        assertEquals("[variable:4]", servers());
        assertEquals("[prod:1]", servers("--context", "prod"));
        shell.run("contexts", "delete", "prod");
        assertEquals(2, shell.run("topics", "list", "--context", "prod").code());
    }

    @Test
    void aPasswordOfKcatKeepsItsBackslashes() throws IOException {
        var _ = servers(
                "--command-config",
                file("security.protocol=sasl_ssl\nsasl.password=a\\b\\\nsasl.username=eu\\\\ann\n"));
        assertEquals(
                "Basic " + Base64.getEncoder().encodeToString("eu\\ann:a\\b\\".getBytes(StandardCharsets.UTF_8)),
                used.getLast()
                        .security()
                        .orElseThrow()
                        .authorization()
                        .orElseThrow()
                        .get());
    }

    private String servers(String... flags) {
        List<String> words = new ArrayList<>(List.of("topics", "list"));
        words.addAll(List.of(flags));
        Shell.Result result = shell.run(words.toArray(String[]::new));
        assertEquals(0, result.code(), result.err());
        return used.getLast().bootstrapServers().toString();
    }

    private String file(String text) throws IOException {
        return Files.writeString(folder.resolve("client.properties"), text).toString();
    }
}
