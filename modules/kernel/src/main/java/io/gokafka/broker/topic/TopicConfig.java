package io.gokafka.broker.topic;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.LogConfig;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/**
 * A topic's settings, with the broker's defaults for those that are not set. {@link TopicSetting} defines the available settings.
 *
 * @param log how its logs are stored
 * @param maxBatchBytes the largest batch that is accepted
 * @param minInSync the number of replicas, including the leader, that must have a batch written with acks=all; at least 1
 * @param retention how long its records are retained
 * @param timestamps which timestamps its records may have
 * @param cleanup what happens to old records
 * @param compaction when it is compacted, if it is a compacted topic
 * @param compression how its batches are compressed
 * @param checked the settings that a feature's batch check reads, plus those that this broker does not know
 * @param tiering whether its old records move to the object store
 */
public record TopicConfig(
        LogConfig log,
        int maxBatchBytes,
        int minInSync,
        Retention retention,
        Timestamps timestamps,
        Cleanup cleanup,
        Compaction compaction,
        TopicCompression compression,
        Map<String, String> checked,
        Tiering tiering) {

    /**
     * How long records are retained. Only whole segments are deleted.
     *
     * @param maxAgeMillis the maximum age in milliseconds, based on the records' timestamps; {@link #FOREVER} for no limit
     * @param maxBytes the maximum size of a partition; {@link #FOREVER} for no limit
     * @param maxHeldMillis the maximum age of records that a queue has not finished, if it is higher; {@link #FOREVER} for no limit
     */
    public record Retention(long maxAgeMillis, long maxBytes, long maxHeldMillis) {
        /** No limit. */
        public static final long FOREVER = -1;

        /** Apache Kafka's default of seven days, with no size limit. */
        public static final Retention DEFAULT = new Retention(604_800_000L, FOREVER);

        /** A retention that waits for queues without limit. */
        public Retention(long maxAgeMillis, long maxBytes) {
            this(maxAgeMillis, maxBytes, FOREVER);
        }

        /** The retention of records that may be held up to an age in milliseconds; {@link Long#MAX_VALUE} for no limit. */
        public Retention whileHeld(long atMost) {
            long held = maxHeldMillis == FOREVER ? atMost : Math.min(maxHeldMillis, atMost);
            return withMaxAge(
                    maxAgeMillis == FOREVER || held == Long.MAX_VALUE ? FOREVER : Math.max(maxAgeMillis, held));
        }

        Retention withMaxAge(long millis) {
            return new Retention(millis, maxBytes, maxHeldMillis);
        }

        Retention withMaxBytes(long bytes) {
            return new Retention(maxAgeMillis, bytes, maxHeldMillis);
        }

        Retention withMaxHeld(long millis) {
            return new Retention(maxAgeMillis, maxBytes, millis);
        }
    }

    /**
     * Which timestamps records may have.
     *
     * @param logAppendTime whether the leader replaces the producer's timestamp with the append time
     * @param maxBehindMillis how far in the past a producer's timestamp may be
     * @param maxAheadMillis how far in the future a producer's timestamp may be
     * @param deliveryDelayMillis how long after its timestamp a record stays hidden from consumers; 0 for no delay
     * @param lowered when the delay was last lowered
     */
    public record Timestamps(
            boolean logAppendTime,
            long maxBehindMillis,
            long maxAheadMillis,
            long deliveryDelayMillis,
            LoweredDelay lowered) {
        /** Apache Kafka's default: the producer's timestamp, at most an hour in the future. */
        public static final Timestamps DEFAULT = new Timestamps(false, Long.MAX_VALUE, 3_600_000L);

        /** Creates settings without a delivery delay. */
        public Timestamps(boolean logAppendTime, long maxBehindMillis, long maxAheadMillis) {
            this(logAppendTime, maxBehindMillis, maxAheadMillis, 0, LoweredDelay.NEVER);
        }

        Timestamps withLogAppendTime(boolean isOn) {
            return new Timestamps(isOn, maxBehindMillis, maxAheadMillis, deliveryDelayMillis, lowered);
        }

        Timestamps withMaxBehind(long millis) {
            return new Timestamps(logAppendTime, millis, maxAheadMillis, deliveryDelayMillis, lowered);
        }

        Timestamps withMaxAhead(long millis) {
            return new Timestamps(logAppendTime, maxBehindMillis, millis, deliveryDelayMillis, lowered);
        }

        Timestamps withDeliveryDelay(long millis) {
            return new Timestamps(logAppendTime, maxBehindMillis, maxAheadMillis, millis, lowered);
        }
    }

    /** What happens to old records. */
    public enum Cleanup {
        /** Records are deleted according to {@link Retention}. */
        DELETE("delete", true, false),
        /** The latest record for each key is kept. */
        COMPACT("compact", false, true),
        /** Both compaction and retention apply. */
        COMPACT_AND_DELETE("compact,delete", true, true),
        /** All records are kept. */
        NONE("", false, false);

        private final String text;
        private final boolean deletes;
        private final boolean compacts;

        Cleanup(String text, boolean deletes, boolean compacts) {
            this.text = text;
            this.deletes = deletes;
            this.compacts = compacts;
        }

        /** The value as it appears in a topic's settings. */
        public String text() {
            return text;
        }

        /** Whether retention applies. */
        public boolean deletes() {
            return deletes;
        }

        /** Whether the log is compacted. */
        public boolean compacts() {
            return compacts;
        }
    }

    /**
     * When a log is compacted.
     *
     * @param minDirtyRatio the uncompacted fraction of the log, from 0 to 1, above which compaction runs
     * @param minLagMillis how long a record stays uncompacted, in milliseconds
     * @param maxLagMillis how long until it is compacted regardless of the ratio
     * @param tombstoneMillis how long a tombstone is kept after it was first marked for compaction
     */
    public record Compaction(double minDirtyRatio, long minLagMillis, long maxLagMillis, long tombstoneMillis) {
        /** Apache Kafka's defaults: a dirty ratio of one half, and tombstones kept for a day. */
        public static final Compaction DEFAULT = new Compaction(0.5, 0, Long.MAX_VALUE, 86_400_000L);
    }

    /** A broker's defaults. Settings that have no broker configuration use Apache Kafka's defaults. */
    public static TopicConfig defaults(LogConfig log, int maxBatchBytes, Retention retention) {
        return new TopicConfig(
                log,
                maxBatchBytes,
                1,
                retention,
                Timestamps.DEFAULT,
                Cleanup.DELETE,
                Compaction.DEFAULT,
                TopicCompression.DEFAULT,
                Map.of(),
                Tiering.OFF);
    }

    /**
     * Applies a topic's settings on top of the broker's defaults.
     *
     * @throws RequestException {@code INVALID_CONFIG} if a value is not allowed
     */
    public static TopicConfig of(Map<String, String> configs, TopicConfig defaults) {
        TopicConfig config = defaults.with(configs);
        Compaction lags = config.compaction();
        if (lags.minLagMillis() > lags.maxLagMillis()) {
            throw invalid("topic setting 'min.compaction.lag.ms' (" + lags.minLagMillis()
                    + ") must not exceed 'max.compaction.lag.ms' (" + lags.maxLagMillis() + ")");
        }
        if (config.timestamps().deliveryDelayMillis() > 0
                && !config.timestamps().logAppendTime()) {
            throw invalid("topic setting '" + TopicSetting.DELIVERY_DELAY + "' is measured from when a record is"
                    + " appended: also set message.timestamp.type=LogAppendTime, or remove the delay");
        }
        if (config.tiering().isOn() && config.cleanup().compacts()) {
            throw invalid(
                    "a compacted topic cannot use tiered storage, because compaction needs all records on local disk: set cleanup.policy=delete or disable "
                            + Tiering.ENABLE);
        }
        return config;
    }

    /** Like {@link #of}, but without validating the settings against each other, so that a partition opens whatever the defaults are. */
    public TopicConfig with(Map<String, String> configs) {
        TopicConfig config = this;
        for (TopicSetting setting : TopicSetting.all()) {
            String value = configs.get(setting.name());
            config = value == null ? config : setting.apply(config, value);
        }
        for (Map.Entry<String, String> each : configs.entrySet()) {
            // A feature that is missing here may use this setting to guard the topic.
            config = TopicSetting.isKnown(each.getKey()) ? config : config.withChecked(each.getKey(), each.getValue());
        }
        return config;
    }

    /** Returns a copy for a topic whose delay was lowered. */
    public TopicConfig with(LoweredDelay lowered) {
        return with(new Timestamps(
                timestamps.logAppendTime(),
                timestamps.maxBehindMillis(),
                timestamps.maxAheadMillis(),
                timestamps.deliveryDelayMillis(),
                lowered));
    }

    /** The retention, with ages measured from the time a record becomes due. */
    public Retention effectiveRetention(long now) {
        return plusDelay(retention, now);
    }

    /** Like {@link #effectiveRetention}, but for a tiered topic's records on local disks. */
    public Retention effectiveLocalRetention(long now) {
        return plusDelay(
                tiering.localWithin(
                        cleanup.deletes() ? retention : new Retention(Retention.FOREVER, Retention.FOREVER)),
                now);
    }

    private Retention plusDelay(Retention limits, long now) {
        LongUnaryOperator delayed = age -> age == Retention.FOREVER ? age : plusDelay(age, now);
        return new Retention(
                delayed.applyAsLong(limits.maxAgeMillis()),
                limits.maxBytes(),
                delayed.applyAsLong(limits.maxHeldMillis()));
    }

    /** The compaction settings, with lags measured from the time a record becomes due. */
    public Compaction effectiveCompaction(long now) {
        return new Compaction(
                compaction.minDirtyRatio(),
                plusDelay(compaction.minLagMillis(), now),
                plusDelay(compaction.maxLagMillis(), now),
                compaction.tombstoneMillis());
    }

    /** Records released by lowering the delay keep the earlier delay until they have been readable for {@code millis}. */
    private long plusDelay(long millis, long now) {
        LoweredDelay lowered = timestamps.lowered();
        long earlier = now - lowered.at() <= millis ? lowered.fromMillis() : 0;
        return millis + Math.min(Math.max(earlier, timestamps.deliveryDelayMillis()), Long.MAX_VALUE - millis);
    }

    /**
     * The log settings, taking all other settings into account. A segment also rolls when its records are due for compaction, because the
     * active segment is not compacted.
     */
    public LogConfig effectiveLog() {
        Duration maxLag = Duration.ofMillis(compaction.maxLagMillis());
        return cleanup.compacts() && maxLag.compareTo(log.segmentAge()) < 0
                ? new LogConfig(log.segmentBytes(), maxLag)
                : log;
    }

    /** Rejects unknown settings and invalid values with an {@code INVALID_CONFIG} error that says what is allowed. */
    public static void check(Map<String, String> configs) {
        configs.keySet().forEach(TopicSetting::named);
        var _ = of(configs, defaults(LogConfig.DEFAULT, 1, Retention.DEFAULT));
    }

    static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_CONFIG, message);
    }

    TopicConfig with(LogConfig newLog) {
        return new TopicConfig(
                newLog,
                maxBatchBytes,
                minInSync,
                retention,
                timestamps,
                cleanup,
                compaction,
                compression,
                checked,
                tiering);
    }

    TopicConfig with(Retention newRetention) {
        return new TopicConfig(
                log,
                maxBatchBytes,
                minInSync,
                newRetention,
                timestamps,
                cleanup,
                compaction,
                compression,
                checked,
                tiering);
    }

    TopicConfig with(Timestamps newTimestamps) {
        return new TopicConfig(
                log,
                maxBatchBytes,
                minInSync,
                retention,
                newTimestamps,
                cleanup,
                compaction,
                compression,
                checked,
                tiering);
    }

    TopicConfig withMaxBatchBytes(int bytes) {
        return new TopicConfig(
                log, bytes, minInSync, retention, timestamps, cleanup, compaction, compression, checked, tiering);
    }

    TopicConfig withMinInSync(int replicas) {
        return new TopicConfig(
                log,
                maxBatchBytes,
                replicas,
                retention,
                timestamps,
                cleanup,
                compaction,
                compression,
                checked,
                tiering);
    }

    TopicConfig with(Cleanup newCleanup) {
        return new TopicConfig(
                log,
                maxBatchBytes,
                minInSync,
                retention,
                timestamps,
                newCleanup,
                compaction,
                compression,
                checked,
                tiering);
    }

    TopicConfig with(Compaction newCompaction) {
        return new TopicConfig(
                log,
                maxBatchBytes,
                minInSync,
                retention,
                timestamps,
                cleanup,
                newCompaction,
                compression,
                checked,
                tiering);
    }

    TopicConfig with(TopicCompression newCompression) {
        return new TopicConfig(
                log,
                maxBatchBytes,
                minInSync,
                retention,
                timestamps,
                cleanup,
                compaction,
                newCompression,
                checked,
                tiering);
    }

    /**
     * Returns a copy with one more {@link #checked} setting. A broker without a check for that name accepts no records for such a topic.
     */
    public TopicConfig withChecked(String name, String value) {
        Map<String, String> more = new TreeMap<>(checked);
        more.put(name, value);
        return new TopicConfig(
                log,
                maxBatchBytes,
                minInSync,
                retention,
                timestamps,
                cleanup,
                compaction,
                compression,
                Collections.unmodifiableMap(more),
                tiering);
    }

    TopicConfig with(Tiering newTiering) {
        return new TopicConfig(
                log,
                maxBatchBytes,
                minInSync,
                retention,
                timestamps,
                cleanup,
                compaction,
                compression,
                checked,
                newTiering);
    }
}
