package io.gokafka.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.broker.config.ConfigReference.Section;
import io.gokafka.broker.feature.backups.BackupsFeature;
import io.gokafka.broker.feature.balance.BalanceSettings;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.links.LinksFeature;
import io.gokafka.broker.feature.rest.RestKeys;
import io.gokafka.broker.feature.schedule.ScheduleFeature;
import io.gokafka.broker.feature.schema.SchemaKeys;
import io.gokafka.broker.feature.share.ShareFeature;
import io.gokafka.broker.feature.tiering.TieringFeature;
import io.gokafka.broker.feature.transaction.TransactionSettings;
import io.gokafka.broker.plugin.Plugins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The documents say what the keys say. After a change of a key, {@code ./mvnw -pl modules/broker -am test
 * -Dtest=ConfigReferenceTest -Dsurefire.failIfNoSpecifiedTests=false -Dgokafka.docs.write=true} writes them again.
 */
class ConfigReferenceTest {
    private static final String WRITE = "gokafka.docs.write";
    private static final String REWRITE = "./mvnw -pl modules/broker -am test -Dtest=ConfigReferenceTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -D" + WRITE + "=true";

    private static final String MARKDOWN = """
        # Configuration

        <!-- Generated from the configuration keys; a test compares it with them. After a change of a key, run
        %s -->

        A broker runs without any configuration. Settings come from these sources, and later ones take precedence:

        1. The **defaults** below.
        2. The **configuration file**.
        3. The **environment**: `GOKAFKA_` followed by the name in upper case, with `_` for `-` and `.`. For example, `GOKAFKA_GRPC_ADDR` sets `grpc-addr`.
        4. The **command line**: `--set KEY=VALUE`, then flags such as `--id`.

        An unknown setting or invalid value aborts startup. A transport's settings are known only while `transports` includes it, whereas
        settings for an installed but unused storage or consensus plugin only cause a warning.

        These variables are not treated as settings: `GOKAFKA_HEAP`, `GOKAFKA_MEMORY`, `GOKAFKA_JVM_OPTS`, `GOKAFKA_BROKER_JVM_OPTS`,
        `GOKAFKA_HOME`, `GOKAFKA_CONFIG`, `GOKAFKA_BOOTSTRAP_SERVER`, `GOKAFKA_COMMAND_CONFIG`, `GOKAFKA_CONTEXT`, `GOKAFKA_YES`,
        `GOKAFKA_DEBUG`, and the ones Kubernetes sets for a service.

        ## Common settings

        Most clusters need only these:

        - **Broker:** `id`, `data-dir`, `join-addr` and `broker-rack`. See [Run a cluster](../operations/cluster.md).
        - **Ports:** `grpc-addr`, `kafka-addr`, `raft-addr`, `http-addr`, `rest-addr` and `registry-addr`. See [Ports, listeners and advertised addresses](../operations/networking.md).
        - **New topics:** `auto-create-topics`, `default-partitions` and `retention-time`.
        - **Backups:** `object-store` and `backup-interval`. See [Backups](../operations/backups.md).
        - **Security:** `security`, and the others that [`gokafka secure init`](../operations/security.md) writes.

        ## The configuration file

        A broker reads the first of these files that applies:

        1. the one specified with `--config FILE`;
        2. the one in `GOKAFKA_CONFIG`;
        3. `/etc/gokafka/gokafka.properties`, if the broker can read it and the installation's own file sets nothing;
        4. the installation's `conf/gokafka.properties`.

        The file contains `key=value` lines in UTF-8, with each key at most once, and lines starting with `#` or `!` are comments. A value is
        everything after the first `=`, trimmed; quotes, escapes and trailing comments are not supported. `${config-dir}` expands to the file's
        directory, as in `tls-ca-file=${config-dir}/ca.pem`, and `${hostname}` to the name of the machine or container.

        Comments can use any encoding, and UTF-16 files with a byte order mark also work. If you use a setting from Kafka's
        `server.properties`, such as `num.partitions`, the error tells you the equivalent.

        ## Values

        - Sizes are in bytes unless they have a unit: `64KiB`, `16MiB`, `1GiB`.
        - Durations are in milliseconds unless they have a unit: `250ms`, `10s`, `5m`, `2h`, `7d`.
        - Units are case-insensitive, so the duration `6M` is six minutes rather than six months, and the broker logs a warning.
        - A small number without a unit is rejected as a likely mistake: under 1000 for a duration that defaults to more than ten seconds, or
          under 1024 for a size that defaults to at least 1 MiB. `0`, `7ms` and `16B` are accepted. This applies only to the settings on this
          page; a topic's `retention.ms=30` is 30 milliseconds, as in Kafka.
        - An empty value unsets a setting that has no default.
        """.formatted(REWRITE);

    private static final String FOOTER = "\nBoth consensus plugins read these settings.\n";

    private static final String PROPERTIES = """
        gokafka configuration. Every setting is listed with its default; uncomment a line to change it.

        The broker reads this file unless --config specifies another. Environment variables (GOKAFKA_GRPC_ADDR for grpc-addr) override \
        the file, and --set KEY=VALUE and flags override both. Sizes can have a unit (64KiB, 16MiB, 1GiB), and so can durations (250ms, \
        10s, 5m, 2h, 7d). Trailing comments are not supported. ${config-dir} in a value expands to this file's directory.
        """;

    @Test
    void referenceSaysWhatTheKeysSay() throws IOException {
        compare(
                root().resolve("docs/reference/configuration.md"),
                ConfigReference.markdown(MARKDOWN, sections()) + FOOTER);
    }

    /** The reference has one table for both plugins. */
    @Test
    void consensusPluginsHaveTheSameKeys() {
        Plugins plugins = Plugins.discover(List.of());
        assertEquals(
                plugins.consensus("jgroups").settings(),
                plugins.consensus("jgroups-raft").settings());
    }

    @Test
    void configurationFileOfTheImageHasEveryKeyWithItsDefault() throws IOException {
        compare(
                root().resolve("distribution/src/image/conf/gokafka.properties"),
                ConfigReference.properties(PROPERTIES, sections()));
    }

    @Test
    void configurationFileOfTheImageSetsNothingAndStillDoesWithEveryKeyUncommented() throws IOException {
        String text = ConfigReference.properties(PROPERTIES, sections());
        Path file = Files.createTempFile("gokafka", ".properties");
        try {
            Files.writeString(file, text);
            assertEquals(Map.of(), load(file).values());

            Files.writeString(file, text.replaceAll("(?m)^#(?=[a-z0-9.-]+=)", ""));
            Settings all = load(file);
            assertEquals(keys().size(), all.values().size());
            assertEquals(BrokerConfig.from(Settings.defaults()), BrokerConfig.from(all));
        } finally {
            Files.delete(file);
        }
    }

    @Test
    void everyKeyIsExplainedAndThereOnlyOnce() {
        List<String> names = keys().stream().map(ConfigKey::name).toList();

        assertEquals(names.stream().distinct().toList(), names);
        keys().forEach(key -> {
            assertFalse(key.description().isBlank(), key.name());
            assertTrue(key.name().matches("[a-z0-9]+([.-][a-z0-9]+)*"), key.name());
        });
    }

    @Test
    void everyDefaultIsAllowed() {
        keys().stream().filter(key -> !key.defaultText().isBlank()).forEach(Settings.defaults()::get);
    }

    @Test
    void bracketsAndBarsOfADescriptionDoNotBreakTheTable() {
        Section section = new Section("S", List.of(ConfigKey.text("k", "", "a|b <c>")));

        assertTrue(ConfigReference.markdown("", List.of(section)).contains("| `k` | (unset) | text | a\\|b &lt;c> |"));
    }

    private static Settings load(Path file) {
        return ConfigLoader.load(Optional.of(file), Map.of(), Map.of()).resolve(keys());
    }

    private static List<ConfigKey<?>> keys() {
        List<ConfigKey<?>> keys = new ArrayList<>();
        sections().forEach(section -> keys.addAll(section.keys()));
        return keys;
    }

    private static List<Section> sections() {
        Plugins plugins = Plugins.discover(List.of());
        List<Section> sections = new ArrayList<>(ConfigReference.brokerSections());
        sections.add(new Section("Consumer groups", GroupSettings.KEYS));
        sections.add(new Section("Share groups", ShareSettings.KEYS));
        sections.add(new Section("The state of share groups", ShareFeature.KEYS));
        sections.add(new Section("Transactions", TransactionSettings.KEYS));
        sections.add(new Section("Scheduled records", new ScheduleFeature().settings()));
        sections.add(new Section("Balance and repair", BalanceSettings.KEYS));
        sections.add(new Section("Schema registry", SchemaKeys.ALL));
        sections.add(new Section("REST API", RestKeys.ALL));
        sections.add(new Section("Links", LinksFeature.KEYS));
        sections.add(new Section("Backups", BackupsFeature.KEYS));
        sections.add(new Section("Tiered storage", TieringFeature.KEYS));
        sections.add(new Section("Object store `s3`", plugins.objectStore("s3").settings()));
        sections.add(new Section(
                "Transport `grpc`: the native API", plugins.transport("grpc").settings()));
        sections.add(new Section(
                "Transport `kafka`: for Kafka clients",
                plugins.transport("kafka").settings()));
        sections.add(new Section("Storage `rocksdb`", plugins.storage("rocksdb").settings()));
        sections.add(new Section("Storage `file`", plugins.storage("file").settings()));

        sections.add(new Section(
                "Consensus",
                Plugins.discover(List.of()).consensus("jgroups-raft").settings()));
        return sections;
    }

    private static void compare(Path file, String expected) throws IOException {
        if (Boolean.getBoolean(WRITE)) {
            Files.writeString(file, expected);
        }
        String actual = Files.exists(file) ? Files.readString(file) : "";
        assertEquals(expected, actual, () -> file + " is not what the keys say. Write it again: " + REWRITE);
    }

    /** The tests run in the module's folder, or in the root when an IDE does it its own way. */
    private static Path root() {
        Path folder = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(folder.resolve("distribution/src/image"))) {
            folder = Optional.ofNullable(folder.getParent()).orElseThrow();
        }
        return folder;
    }
}
