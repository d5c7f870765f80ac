package io.gokafka.broker.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.ConfigException;
import org.junit.jupiter.api.Test;

final class FeatureLevelTest {
    @Test
    void everyLevelOfOldDataCanBeReplayed() {
        for (int number = 0; number <= FeatureLevel.NEWEST.number(); number++) {
            assertEquals(number, FeatureLevel.used(number).number());
        }
    }

    @Test
    void aLevelThatIsNotKnownHereStopsTheBrokerWithAdvice() {
        ConfigException fault =
                assertThrows(ConfigException.class, () -> FeatureLevel.used(FeatureLevel.NEWEST.number() + 1));
        assertTrue(String.valueOf(fault.getMessage()).contains("run the same version as the other brokers"));
    }

    @Test
    void brokersOfDifferentVersionsHaveTheLowerLevelInCommon() {
        assertEquals(FeatureLevel.NONE, FeatureLevel.common(0));
        assertEquals(FeatureLevel.NEWEST, FeatureLevel.common(FeatureLevel.NEWEST.number() + 7));
    }
}
