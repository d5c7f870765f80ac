package io.gokafka.broker.feature.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.contract.ShareGroupConfig.OffsetReset;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ShareSettingsTest {
    private final ShareSettings settings = ShareSettings.defaults();

    @Test
    void aGroupsValuesOverrideTheDefaults() {
        Map<String, String> own = Map.of(
                "share.record.lock.duration.ms", " 20000",
                "share.delivery.count.limit", "3",
                "share.auto.offset.reset", "by_duration:PT1H",
                "share.isolation.level", "read_committed",
                "share.renew.acknowledge.enable", "FALSE",
                "errors.deadletterqueue.topic.name", "dlq.jobs");
        settings.check(own);
        assertEquals(
                new ShareGroupConfig(
                        Duration.ofSeconds(45),
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(20),
                        3,
                        2_000,
                        new OffsetReset.ByDuration(Duration.ofHours(1)),
                        Isolation.READ_COMMITTED,
                        false,
                        Duration.ZERO,
                        Duration.ofMinutes(5),
                        Optional.of("dlq.jobs"),
                        false,
                        false),
                settings.configOf(own));
    }

    @Test
    void badValuesAreRefused() {
        List.of(
                        Map.of("share.record.lock.duration.ms", "14999"),
                        Map.of("share.delivery.count.limit", "11"),
                        Map.of("share.partition.max.record.locks", "many"),
                        Map.of("share.auto.offset.reset", "none"),
                        Map.of("share.auto.offset.reset", "by_duration:-PT1H"),
                        Map.of("share.isolation.level", "serializable"),
                        Map.of("share.renew.acknowledge.enable", "yes"),
                        Map.of("share.retry.backoff.ms", "2000", "share.retry.backoff.max.ms", "1000"),
                        Map.of("errors.deadletterqueue.topic.name", "__consumer_offsets"))
                .forEach(own -> assertEquals(
                        ErrorCode.INVALID_CONFIG,
                        assertThrows(RequestException.class, () -> settings.check(own), own.toString())
                                .code()));
    }

    @Test
    void aStoredValueOutsideThisBrokersBoundsCountsAsTheBound() {
        assertEquals(
                Duration.ofSeconds(15),
                settings.configOf(Map.of("share.record.lock.duration.ms", "1000"))
                        .recordLockDuration());
    }

    @Test
    void theBackoffDoublesUpToItsMaximum() {
        ShareGroupConfig config =
                settings.configOf(Map.of("share.retry.backoff.ms", "100", "share.retry.backoff.max.ms", "500"));
        assertEquals(
                List.of(100L, 200L, 400L, 500L, 500L),
                Stream.of(1, 2, 3, 4, Integer.MAX_VALUE)
                        .map(count -> config.backoffAfter(count).toMillis())
                        .toList());
    }

    @Test
    void contradictingBrokerSettingsStopTheStart() {
        List.of(Map.of("group-share-session-timeout", "5s"), Map.of("group-share-min-record-lock-duration", "2m"))
                .forEach(values -> assertThrows(ConfigException.class, () -> ShareSettings.from(new Settings(values))));
    }
}
