package io.gokafka.broker.config;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DurabilityCheckTest {
    private static void check(Map<String, String> values, boolean canSyncDirectories) {
        List<ConfigKey<?>> known = new ArrayList<>(BrokerKeys.all());
        for (String name : List.of("registry-addr", "kafka-listeners", "kafka-advertised-listeners")) {
            known.add(ConfigKey.text(name, "", ""));
        }
        DurabilityCheck.check(new Settings(values), known, canSyncDirectories);
    }

    @ParameterizedTest
    @CsvSource({
        "raft-addr, 192.0.2.1:7000",
        "registry-addr, 0.0.0.0:8081",
        "kafka-listeners, 'local://127.0.0.1:9093, outside://[::]:9094'"
    })
    void withoutDirectorySyncsOtherMachinesAreServedOnlyByChoice(String key, String value) {
        ConfigException rejected = assertThrows(ConfigException.class, () -> check(Map.of(key, value), false));
        assertTrue(String.valueOf(rejected.getMessage()).contains(key));
        check(Map.of(key, value, "durability", "os"), false);
        check(Map.of(key, value), true);
    }

    @Test
    void aDevelopmentBrokerNeedsNoSetting() {
        assertDoesNotThrow(() -> check(Map.of(), false));
        assertDoesNotThrow(() -> check(
                Map.of("kafka-listeners", "a://[::1]:9093", "kafka-advertised-listeners", "a://192.0.2.1:9093"),
                false));
    }
}
