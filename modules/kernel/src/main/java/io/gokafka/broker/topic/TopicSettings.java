package io.gokafka.broker.topic;

import io.gokafka.api.config.Quantities;
import io.gokafka.api.record.Compression;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.broker.service.FeatureServices;
import io.gokafka.broker.topic.TopicConfig.Cleanup;
import io.gokafka.broker.topic.TopicConfig.Compaction;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of settings. Plain numbers mean bytes and milliseconds, as in Apache Kafka. The units of the broker's configuration file are
 * accepted too.
 */
final class TopicSettings {
    private static final long SMALLEST_SEGMENT = 1 << 20;

    /** The effective limit on segment size. As in Apache Kafka, a topic may set a larger value, which is then capped at this. */
    static final long LARGEST_SEGMENT = 1 << 30;

    /** The effective limit on batch size, which caps larger values in the same way. */
    static final long LARGEST_BATCH = 32 << 20;

    private static final Duration MAX_DELAY = Duration.ofDays(365);

    static final List<TopicSetting> EFFECTIVE = List.of(
            new TopicSetting(
                    "cleanup.policy",
                    DescribeConfig.Type.LIST,
                    "delete, compact, both, or empty",
                    "How old records are cleaned up: delete drops entire segments based on retention.ms and retention.bytes;"
                            + " compact keeps the latest record for each key. An empty policy keeps all records.",
                    config -> config.cleanup().text(),
                    TopicSettings::cleanup),
            new TopicSetting(
                    "compression.type",
                    DescribeConfig.Type.STRING,
                    "producer, uncompressed, gzip, snappy, lz4, zstd",
                    "Compression codec for stored batches. With producer, batches are stored as they were sent.",
                    config -> config.compression().typeName(),
                    (config, text) -> config.with(config.compression().withType(text))),
            time(
                            "delete.retention.ms",
                            0,
                            "How long compaction retains a tombstone (a record with a null value) so that consumers can see it.")
                    .of(
                            c -> c.compaction().tombstoneMillis(),
                            (c, millis) -> c.with(new Compaction(
                                    c.compaction().minDirtyRatio(),
                                    c.compaction().minLagMillis(),
                                    c.compaction().maxLagMillis(),
                                    millis))),
            time(
                            TopicSetting.DELIVERY_DELAY,
                            0,
                            MAX_DELAY.toMillis(),
                            "Delay between appending a record and making it visible to consumers. Requires message.timestamp.type=LogAppendTime.")
                    .of(
                            c -> c.timestamps().deliveryDelayMillis(),
                            (c, millis) -> c.with(c.timestamps().withDeliveryDelay(millis))),
            time(
                            "max.compaction.lag.ms",
                            1,
                            "Maximum time before a record is compacted, however little there is to compact. Segments also roll at this age.")
                    .of(
                            c -> c.compaction().maxLagMillis(),
                            (c, millis) -> c.with(new Compaction(
                                    c.compaction().minDirtyRatio(),
                                    c.compaction().minLagMillis(),
                                    millis,
                                    c.compaction().tombstoneMillis()))),
            size(
                            "max.message.bytes",
                            DescribeConfig.Type.INT,
                            0,
                            Integer.MAX_VALUE,
                            "Maximum size of a record batch, in bytes. Values above 33554432 are capped at 33554432.")
                    .of(
                            TopicConfig::maxBatchBytes,
                            (config, bytes) ->
                                    config.withMaxBatchBytes(Math.toIntExact(Math.min(bytes, LARGEST_BATCH)))),
            time("message.timestamp.after.max.ms", 0, "How far a record's timestamp may be in the future.")
                    .of(
                            c -> c.timestamps().maxAheadMillis(),
                            (c, millis) -> c.with(c.timestamps().withMaxAhead(millis))),
            time("message.timestamp.before.max.ms", 0, "How far a record's timestamp may be in the past.")
                    .of(
                            c -> c.timestamps().maxBehindMillis(),
                            (c, millis) -> c.with(c.timestamps().withMaxBehind(millis))),
            new TopicSetting(
                    "message.timestamp.type",
                    DescribeConfig.Type.STRING,
                    "CreateTime, LogAppendTime",
                    "Whether records keep the producer's timestamp or get the log append time.",
                    config -> config.timestamps().logAppendTime() ? "LogAppendTime" : "CreateTime",
                    TopicSettings::timestampType),
            new TopicSetting(
                    "min.cleanable.dirty.ratio",
                    DescribeConfig.Type.DOUBLE,
                    "0 to 1",
                    "Fraction of a log that must be uncompacted before compaction runs.",
                    config -> Double.toString(config.compaction().minDirtyRatio()),
                    TopicSettings::dirtyRatio),
            time("min.compaction.lag.ms", 0, "Minimum time a record remains uncompacted.")
                    .of(
                            c -> c.compaction().minLagMillis(),
                            (c, millis) -> c.with(new Compaction(
                                    c.compaction().minDirtyRatio(),
                                    millis,
                                    c.compaction().maxLagMillis(),
                                    c.compaction().tombstoneMillis()))),
            size(
                            "min.insync.replicas",
                            DescribeConfig.Type.INT,
                            1,
                            Integer.MAX_VALUE,
                            "Minimum number of replicas, including the leader, that must have a batch before a write with"
                                    + " acks=all is acknowledged. A majority is always required.")
                    .of(TopicConfig::minInSync, (config, count) -> config.withMinInSync(Math.toIntExact(count))),
            size(
                            "retention.bytes",
                            DescribeConfig.Type.LONG,
                            -1,
                            Long.MAX_VALUE,
                            "Bytes to retain per partition before the oldest segments are deleted; -1 for no limit.")
                    .of(
                            c -> c.retention().maxBytes(),
                            (c, bytes) -> c.with(c.retention().withMaxBytes(bytes))),
            time("retention.ms", -1, "How long to retain a segment, measured from its newest record; -1 for no limit.")
                    .of(
                            c -> c.retention().maxAgeMillis(),
                            (c, millis) -> c.with(c.retention().withMaxAge(millis))),
            size(
                            "segment.bytes",
                            DescribeConfig.Type.INT,
                            SMALLEST_SEGMENT,
                            Integer.MAX_VALUE,
                            "Size at which a segment is rolled. Values above 1073741824 are capped at 1073741824.")
                    .of(
                            c -> c.log().segmentBytes(),
                            (c, bytes) -> c.with(new LogConfig(
                                    Math.min(bytes, LARGEST_SEGMENT), c.log().segmentAge()))),
            time("segment.ms", 1, "Age at which a segment is rolled so that retention can delete it.")
                    .of(
                            c -> c.log().segmentAge().toMillis(),
                            (c, millis) -> c.with(new LogConfig(c.log().segmentBytes(), Duration.ofMillis(millis)))),
            never(
                    "unclean.leader.election.enable",
                    "Whether a replica that is missing acknowledged records can become leader as a last resort. This happens only on operator request."));

    /** Mirrors do not sync these settings. */
    private static final List<TopicSetting> OF_COMPRESSION = List.of(
            level(Compression.GZIP, -1, 9),
            level(Compression.LZ4, 1, 17),
            level(Compression.ZSTD, -131_072, 22),
            size(
                            "max.decompressed.message.bytes",
                            DescribeConfig.Type.INT,
                            1,
                            Integer.MAX_VALUE,
                            "Maximum size of a record in a compressed batch, in bytes after decompression.")
                    .of(
                            c -> c.compression().maxRecordBytes(),
                            (c, bytes) -> c.with(c.compression().withMaxRecordBytes((int) bytes))));

    /** Mirrors do not sync these settings, because each cluster has its own object store. */
    private static final List<TopicSetting> OF_TIERING = List.of(
            size(
                            "local.retention.bytes",
                            DescribeConfig.Type.LONG,
                            Tiering.AS_RETENTION,
                            Long.MAX_VALUE,
                            "With tiered storage, bytes to retain on local disk before uploaded segments are removed from it; -1 for no limit, -2 for retention.bytes.")
                    .of(
                            c -> c.tiering().local().maxBytes(),
                            (c, bytes) -> c.with(c.tiering().withLocalBytes(bytes))),
            time(
                            "local.retention.ms",
                            Tiering.AS_RETENTION,
                            "With tiered storage, how long to retain an uploaded segment on local disk, measured from its newest record; -1 for no limit, -2 for retention.ms.")
                    .of(
                            c -> c.tiering().local().maxAgeMillis(),
                            (c, millis) -> c.with(c.tiering().withLocalMillis(millis))),
            flag(
                    Tiering.COPY_DISABLE,
                    "Whether to stop uploading a tiered topic. Records already uploaded remain readable.",
                    Tiering::isCopyDisabled,
                    Tiering::withCopyDisabled),
            flag(
                    Tiering.DELETE_ON_DISABLE,
                    "Whether tiered storage can be disabled, which deletes the records that exist only in the object store.",
                    Tiering::deletesOnDisable,
                    Tiering::withDeleteOnDisable),
            flag(
                    Tiering.ENABLE,
                    "Whether to upload records to the brokers' object-store so that old ones can be removed from local disk.",
                    Tiering::isOn,
                    Tiering::withOn));

    /** Partitions ignore this setting. Delete requests read it from the metadata. */
    private static final TopicSetting PROTECTION = new TopicSetting(
            TopicSetting.DELETION_PROTECTION,
            DescribeConfig.Type.BOOLEAN,
            "true, false",
            "Whether to reject requests to delete the topic or its records. Retention and compaction still apply.",
            _ -> "false",
            (config, text) -> {
                var _ = Quantities.flag(text);
                return config;
            });

    private static final TopicSetting QUEUE_RETENTION = time(
                    TopicSetting.QUEUE_RETENTION,
                    -1,
                    "How long to retain records that a queue has not finished, if longer than retention.ms; -1 for no limit, and 0 to apply retention.ms to them too.")
            .of(
                    c -> c.retention().maxHeldMillis(),
                    (c, millis) -> c.with(c.retention().withMaxHeld(millis)));

    static final List<TopicSetting.Provider> PROVIDERS = FeatureServices.load(
            TopicSetting.Provider.class,
            ServiceLoader.load(TopicSetting.Provider.class, TopicSetting.class.getClassLoader()));

    static final List<TopicSetting> OF_FEATURES =
            PROVIDERS.stream().flatMap(provider -> provider.settings().stream()).toList();

    /** Every topic setting of the kernel and of the features, sorted by name. */
    static final List<TopicSetting> ALL = Stream.of(
                    EFFECTIVE,
                    OF_COMPRESSION,
                    List.of(PROTECTION, QUEUE_RETENTION),
                    OF_TIERING,
                    OF_FEATURES,
                    TopicHints.ALL)
            .flatMap(List::stream)
            .sorted(Comparator.comparing(TopicSetting::name))
            .toList();

    /** Two settings with the same name are a fatal error here. */
    static final Map<String, TopicSetting> BY_NAME = ALL.stream()
            .collect(Collectors.toMap(TopicSetting::name, setting -> setting, (first, _) -> {
                throw new IllegalStateException("two topic settings have the name '" + first.name()
                        + "': remove one of the features that define it");
            }));

    private TopicSettings() {}

    /** Applies a numeric value to the settings. */
    private interface Change {
        TopicConfig with(TopicConfig config, long value);
    }

    /** A setting whose value is a number. */
    private record Numeric(
            String name,
            DescribeConfig.Type type,
            long min,
            long max,
            String documentation,
            Function<String, Long> unit) {
        TopicSetting of(ToLongFunction<TopicConfig> value, Change change) {
            return new TopicSetting(
                    name,
                    type,
                    min + " to " + max,
                    documentation,
                    config -> Long.toString(value.applyAsLong(config)),
                    (config, text) -> change.with(config, number(text)));
        }

        private long number(String text) {
            long value = TopicSettings.number(text, unit);
            if (value < min || value > max) {
                throw new IllegalArgumentException("out of range");
            }
            return value;
        }
    }

    private static long number(String text, Function<String, Long> unit) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException withUnit) {
            return unit.apply(text);
        }
    }

    /** Whether a size in bytes is within a limit. */
    static boolean isAtMost(long most, String text) {
        return number(text.strip(), Quantities::bytes) <= most;
    }

    private static Numeric size(String name, DescribeConfig.Type type, long min, long max, String documentation) {
        return new Numeric(name, type, min, max, documentation, Quantities::bytes);
    }

    private static Numeric time(String name, long min, String documentation) {
        return time(name, min, Long.MAX_VALUE, documentation);
    }

    private static Numeric time(String name, long min, long max, String documentation) {
        return new Numeric(
                name,
                DescribeConfig.Type.LONG,
                min,
                max,
                documentation,
                text -> Quantities.duration(text).toMillis());
    }

    private static TopicConfig timestampType(TopicConfig config, String text) {
        boolean append = switch (text) {
            case "LogAppendTime" -> true;
            case "CreateTime" -> false;
            default -> throw new IllegalArgumentException("unknown timestamp type");
        };
        return config.with(config.timestamps().withLogAppendTime(append));
    }

    private static TopicConfig cleanup(TopicConfig config, String text) {
        if (text.isEmpty()) {
            return config.with(Cleanup.NONE);
        }
        return config.with(
                switch (String.join(",", items(text).sorted().toList())) {
                    case "delete" -> Cleanup.DELETE;
                    case "compact" -> Cleanup.COMPACT;
                    case "compact,delete" -> Cleanup.COMPACT_AND_DELETE;
                    default -> throw new IllegalArgumentException("unknown cleanup policy");
                });
    }

    private static TopicConfig dirtyRatio(TopicConfig config, String text) {
        double ratio = Double.parseDouble(text);
        if (!(ratio >= 0 && ratio <= 1)) {
            throw new IllegalArgumentException("out of range");
        }
        Compaction now = config.compaction();
        return config.with(new Compaction(ratio, now.minLagMillis(), now.maxLagMillis(), now.tombstoneMillis()));
    }

    private static Stream<String> items(String text) {
        return Arrays.stream(text.split(",", -1)).map(String::strip).distinct();
    }

    private static TopicSetting level(Compression compression, int min, int max) {
        String name = TopicCompression.nameOf(compression);
        return new Numeric(
                        "compression." + name + ".level",
                        DescribeConfig.Type.INT,
                        min,
                        max,
                        "Compression level that the broker uses with compression.type=" + name + ".",
                        Long::parseLong)
                .of(
                        c -> c.compression().levelOf(compression),
                        (c, level) -> c.with(c.compression().withLevel(compression, (int) level)));
    }

    private static TopicSetting flag(
            String name, String documentation, Predicate<Tiering> value, BiFunction<Tiering, Boolean, Tiering> change) {
        return new TopicSetting(
                name,
                DescribeConfig.Type.BOOLEAN,
                "true, false",
                documentation,
                config -> Boolean.toString(value.test(config.tiering())),
                (config, text) -> config.with(change.apply(config.tiering(), Quantities.flag(text))));
    }

    /** A flag that is always false, and is only accepted for tools that set all of Apache Kafka's settings. */
    private static TopicSetting never(String name, String documentation) {
        return new TopicSetting(
                name, DescribeConfig.Type.BOOLEAN, "false", documentation, config -> "false", (config, text) -> {
                    if (Quantities.flag(text)) {
                        throw new IllegalArgumentException("not supported");
                    }
                    return config;
                });
    }
}
