package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigKey;
import java.time.Duration;
import java.util.List;

/** How stored data is looked after. */
public final class IntegrityKeys {
    public static final ConfigKey<Long> DISK_RESERVE = ConfigKey.bytes(
            "disk-reserve",
            "256MiB",
            0,
            1L << 40,
            "With less free space on the disk of data-dir, the broker refuses records; reads continue. The"
                    + " reserve is at most a twentieth of the disk. 0 disables the reserve.");

    public static final ConfigKey<Long> SCRUB_RATE = ConfigKey.bytes(
            "scrub-rate",
            "8MiB",
            0,
            1L << 40,
            "Bytes per second that the background scrub reads to find damage in stored data. 0 disables the"
                    + " scrub.");

    public static final ConfigKey<Duration> SCRUB_INTERVAL = ConfigKey.duration(
            "scrub-interval",
            "7d",
            Duration.ofSeconds(1),
            Duration.ofDays(365),
            "How often the scrub reads each log completely, if scrub-rate allows.");

    public static final ConfigKey<Boolean> METADATA_ACCEPT_LOSS = ConfigKey.flag(
            "metadata-accept-loss",
            false,
            "Lets this broker's metadata replica vote again after a damaged journal. The last metadata"
                    + " changes may be lost. Set this for one start, and only when the metadata cannot elect a leader.");

    private IntegrityKeys() {}

    /** All keys of this class, in the order of the reference. */
    public static List<ConfigKey<?>> all() {
        return List.of(DISK_RESERVE, SCRUB_RATE, SCRUB_INTERVAL, METADATA_ACCEPT_LOSS);
    }
}
