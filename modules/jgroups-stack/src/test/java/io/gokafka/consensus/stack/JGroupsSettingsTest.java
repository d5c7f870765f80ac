package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JGroupsSettingsTest {
    @Test
    void aFrameLimitBelowTheMessageSizeIsRejected() {
        Settings settings = new Settings(Map.of("consensus.max-frame", "1MiB", "consensus.max-message", "2MiB"));
        ConfigException rejected = assertThrows(ConfigException.class, () -> JGroupsSettings.of(settings));
        assertTrue(String.valueOf(rejected.getMessage()).contains("consensus.max-message"));
    }
}
