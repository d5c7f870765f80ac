package io.gokafka.broker.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.transport.TransportProvider;
import io.gokafka.broker.text.Hosts;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.fuzz.Fuzz;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class SettingsFuzzTest {
    @TempDir
    Path folder;

    @Test
    void configFile() throws Exception {
        Fuzz.of("config-file", bytes -> ConfigFile.read(Files.write(folder.resolve("gokafka.conf"), bytes)))
                .asText()
                .refusesWith(ConfigException.class)
                .samples("\ufeff# a comment\r\nid = node1\n\ntls-ca-file=${config-dir}/ca.pem\n")
                .words("${config-dir}", "\nid=")
                .inputs(1000)
                .run();
    }

    /** Each setting of the broker and of the plugins gets each text. */
    @Test
    void values() throws Exception {
        List<ConfigKey<?>> keys = new ArrayList<>(BrokerKeys.all());
        ServiceLoader.load(StorageProvider.class).forEach(plugin -> keys.addAll(plugin.settings()));
        ServiceLoader.load(TransportProvider.class).forEach(plugin -> keys.addAll(plugin.settings()));
        ServiceLoader.load(ConsensusProvider.class).forEach(plugin -> keys.addAll(plugin.settings()));
        Map<String, ConfigKey<?>> byName = new TreeMap<>();
        keys.forEach(key -> byName.put(key.name(), key));
        Fuzz.ofText("setting", line -> {
                    String[] parts = line.split("=", 2);
                    return Optional.ofNullable(parts.length == 2 ? byName.get(parts[0]) : null)
                            .map(key -> List.of(new Settings(Map.of(key.name(), parts[1])).get(key)));
                })
                .refusesWith(ConfigException.class)
                .samples(byName.values().stream()
                        .filter(key -> !key.defaultText().isEmpty())
                        .map(key -> (key.name() + "=" + key.defaultText()).getBytes(UTF_8))
                        .toList())
                .samples("kafka-advertised-addr=h:1")
                .words("=", "d", "TiB", "[::1]:1", "a=b://h:1,", "h:1,")
                .inputs(6000)
                .run();
    }

    @Test
    void nameRules() throws Exception {
        Fuzz.ofText("name-rules", text -> NameRules.parse(text).apply("CN=ann,OU=a/b,O=Example"))
                .refusesWith(IllegalArgumentException.class)
                .samples("DEFAULT", "RULE:^CN=(.*?),OU=a\\/b.*$/$1/L, RULE:(?<n>.*)/${n}/,DEFAULT")
                .refuses("RULE:/$1/")
                .refuses("RULE:" + "a".repeat(100_000) + "//")
                .refuses("RULE:" + "a".repeat(100_000))
                .words("RULE:", "$2", "DEFAULT,")
                .run();
    }

    @Test
    void topicSettings() throws Exception {
        TopicConfig defaults = TopicConfig.defaults(LogConfig.DEFAULT, 1 << 20, TopicConfig.Retention.DEFAULT);
        Fuzz.ofText("topic-setting", line -> {
                    TopicConfig.check(setting(line));
                    return assertDoesNotThrow(() -> TopicConfig.of(setting(line), defaults));
                })
                .refusesWith(RequestException.class)
                .samples(
                        "retention.ms=7d",
                        "retention.bytes=-1",
                        "segment.bytes=16MiB",
                        "segment.ms=60000",
                        "cleanup.policy=compact, delete",
                        "min.cleanable.dirty.ratio=0.5",
                        "min.insync.replicas=2",
                        "max.message.bytes=1048588",
                        "compression.gzip.level=6",
                        "message.timestamp.type=LogAppendTime",
                        "leader.replication.throttled.replicas=0:1,1:2",
                        "preallocate=false")
                .words("d", "TiB", "e999", "NaN", "0:1,")
                .inputs(4000)
                .run();
    }

    private static Map<String, String> setting(String line) {
        String[] parts = line.split("=", 2);
        return Map.of(parts[0], parts.length == 2 ? parts[1] : "");
    }

    @Test
    void addresses() throws Exception {
        Fuzz.ofText("address", HostPort::parse)
                .refusesWith(IllegalArgumentException.class)
                .writesWith(address -> address.toString().getBytes(UTF_8))
                .samples("broker.example:9092", "[::1]:0")
                .words("://")
                .run();
        Fuzz.ofText("host-of-rule", text -> Optional.of(Hosts.of(text)).filter(_ -> Hosts.isValid(text)))
                .samples("10.0.0.0/8", "fe80::1/64", "*")
                .run();
    }

    @Test
    void credential() throws Exception {
        Fuzz.ofText("credential", ScramCredential::parse)
                .refusesWith(IllegalArgumentException.class)
                .writesWith(credential -> credential.encoded().getBytes(UTF_8))
                .values(List.of(ScramCredential.ofSalted(ScramMechanism.SHA_256, 4096, new byte[24], new byte[32])))
                .run();
    }
}
