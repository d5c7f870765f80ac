package io.gokafka.broker.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files of settings as editors save them, and as users of Kafka write them. */
class SavedFilesTest {
    @TempDir
    Path temp;

    @Test
    void byteOrderMarksAndAllLineEndsAreRead() throws IOException {
        assertEquals("a", rack("# caf\u00e9\r! caf\u00e9\rbroker-rack=a\r", UTF_8));
        assertEquals("a", rack("\uFEFFbroker-rack=a\r\n", UTF_8));
        assertEquals("a", rack("\uFEFF# caf\u00e9\r\nbroker-rack=a\r\n", UTF_16LE));
    }

    @Test
    void anotherEncodingIsRefusedWithItsLine() {
        assertTrue(refusal("id=a\n# caf\u00e9\n", ISO_8859_1).matches(".*line 2 of .* is not valid UTF-8.*"));
        assertTrue(refusal("id=a\ndata-dir=caf\u00e9\n", ISO_8859_1).matches(".*line 2 of .* is not valid UTF-8.*"));
        assertTrue(refusal("id=a\n", UTF_16LE).matches(".*line 1 of .* is not valid UTF-8.*"));
    }

    @Test
    void fileOfCommentsSetsNothing() throws IOException {
        Path system = Files.writeString(temp.resolve("system"), "id=a\n");
        Files.createDirectories(temp.resolve("conf"));
        Files.writeString(temp.resolve("conf/gokafka.properties"), "\uFEFF# caf\u00e9\r\n");
        assertEquals(Optional.of(system), new Installation(Optional.of(temp), Optional.empty(), system).configFile());
    }

    @Test
    void trueAndFalseMayHaveCapitals() throws IOException {
        assertEquals(false, resolve("auto-create-topics=False\n", UTF_8).get(TopicKeys.AUTO_CREATE_TOPICS));
    }

    @Test
    void quotesAndCommentsAroundAValueAreNamed() {
        assertTrue(refusal("default-partitions=\"4\"\n", UTF_8).contains("quotes are treated as part of the value"));
        assertTrue(refusal("retention-time='1h'\n", UTF_8).contains("quotes are treated as part of the value"));
        assertTrue(refusal("default-partitions=4 # four\n", UTF_8).contains("a trailing comment"));
    }

    @Test
    void kafkasSettingsAreToldWithWhatToWriteInstead() {
        String file = """
                node.id=7
                num.partitions=4
                log.retention.hours=48
                log.dirs=/k
                num.io.threads=8
                ssl.keystore.password=secret
                """;

        List<String> advice = refusal(file, UTF_8)
                .lines()
                .map(line -> line.replaceFirst(".* is a Kafka setting; ", ""))
                .toList();

        assertEquals(
                List.of(
                        "use id=7",
                        "use default-partitions=4",
                        "use retention-time=48h",
                        "use data-dir=DIRECTORY, with a single directory that contains no Kafka data",
                        "remove it: gokafka has no equivalent",
                        "run 'gokafka secure init' to generate the TLS, authentication and ACL settings",
                        UnknownKeys.WHERE),
                advice);
    }

    @Test
    void kafkasUnlimitedRetentionIsToldAsNone() {
        assertTrue(refusal("log.retention.hours=-1\n", UTF_8).contains("use retention-time=none"));
        assertTrue(refusal("log.retention.bytes=-1\n", UTF_8).contains("use retention-bytes=none"));
    }

    @Test
    void kafkasSettingIsKnownInTheEnvironmentToo() {
        LoadedConfig loaded = ConfigLoader.load(Optional.empty(), Map.of("GOKAFKA_NUM_PARTITIONS", "4"), Map.of());

        String message = String.valueOf(assertThrows(ConfigException.class, () -> loaded.resolve(BrokerKeys.all()))
                .getMessage());

        assertTrue(message.contains("is a Kafka setting; use default-partitions=4"), message);
    }

    @Test
    void adviceNamesOnlySettingsThatExist() throws IOException {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.exists(root.resolve("docs/reference/configuration.md"))) {
            root = Optional.ofNullable(root.getParent()).orElseThrow();
        }
        String reference = Files.readString(root.resolve("docs/reference/configuration.md"));

        KafkaNames.replacements().forEach(name -> assertTrue(reference.contains("| `" + name + "` |"), name));
    }

    private String rack(String text, Charset charset) throws IOException {
        return String.valueOf(resolve(text, charset).values().get("broker-rack"));
    }

    private String refusal(String text, Charset charset) {
        return String.valueOf(assertThrows(ConfigException.class, () -> resolve(text, charset))
                .getMessage());
    }

    private Settings resolve(String text, Charset charset) throws IOException {
        Path file = Files.writeString(temp.resolve("saved.properties"), text, charset);
        return ConfigLoader.load(Optional.of(file), Map.of(), Map.of()).resolve(BrokerKeys.all());
    }
}
