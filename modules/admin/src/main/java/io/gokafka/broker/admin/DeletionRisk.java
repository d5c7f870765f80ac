package io.gokafka.broker.admin;

import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.topic.Tiering;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicSetting;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The ways in which new settings would delete records that the old settings retain. Pure.
 *
 * @param maxAgeMillis the new retention time of all records, or else of unfinished jobs, if it is lower
 * @param maxBytes the new retention size per partition, if it is lower
 * @param compacts whether compaction starts, or reaches newer records
 * @param isTiered whether the topic uses tiered storage before the change
 * @param dropsTiered whether tiered storage is turned off
 */
public record DeletionRisk(
        String topic,
        OptionalLong maxAgeMillis,
        OptionalLong maxBytes,
        boolean compacts,
        boolean isTiered,
        boolean dropsTiered) {
    private static final Set<String> SETTINGS = Set.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "min.compaction.lag.ms",
            "delete.retention.ms",
            TopicSetting.QUEUE_RETENTION,
            Tiering.ENABLE);

    /** Both maps must include inherited values. Empty if the topic retains at least as much as before. */
    static Optional<DeletionRisk> of(String topic, Map<String, String> oldValues, Map<String, String> newValues) {
        TopicConfig before = parsed(oldValues);
        TopicConfig after = parsed(newValues);
        OptionalLong usualAge = lowered(before, after, TopicConfig.Retention::maxAgeMillis);
        OptionalLong age = usualAge.isPresent()
                ? usualAge
                : lowered(
                        before,
                        after,
                        limits -> limits.whileHeld(Long.MAX_VALUE).maxAgeMillis());
        OptionalLong bytes = lowered(before, after, TopicConfig.Retention::maxBytes);
        boolean compacts = after.cleanup().compacts()
                && (!before.cleanup().compacts()
                        || after.compaction().minLagMillis()
                                < before.compaction().minLagMillis()
                        || after.compaction().tombstoneMillis()
                                < before.compaction().tombstoneMillis());
        boolean dropsTiered = before.tiering().isOn() && !after.tiering().isOn();
        return age.isPresent() || bytes.isPresent() || compacts || dropsTiered
                ? Optional.of(new DeletionRisk(
                        topic, age, bytes, compacts, before.tiering().isOn(), dropsTiered))
                : Optional.empty();
    }

    /** A broker's config file allows values for other settings that would be invalid on a topic, such as tiny segments. */
    private static TopicConfig parsed(Map<String, String> values) {
        Map<String, String> needed = new HashMap<>(values);
        needed.keySet().retainAll(SETTINGS);
        return DynamicSettings.USUAL_TOPIC.with(needed);
    }

    private static OptionalLong lowered(
            TopicConfig before, TopicConfig after, ToLongFunction<TopicConfig.Retention> part) {
        return limit(after, part) < limit(before, part) ? OptionalLong.of(limit(after, part)) : OptionalLong.empty();
    }

    private static long limit(TopicConfig config, ToLongFunction<TopicConfig.Retention> part) {
        long limit = part.applyAsLong(config.retention());
        return config.cleanup().deletes() && limit != TopicConfig.Retention.FOREVER ? limit : Long.MAX_VALUE;
    }
}
