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
                    + " reserve is at most 5% of the disk. 0 disables the reserve.");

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

    public static final ConfigKey<Duration> DISK_STALL_TIMEOUT = ConfigKey.duration(
            "disk-stall-timeout",
            "3s",
            Duration.ofSeconds(1),
            Duration.ofDays(1),
            "How long writes or syncs may get no answer before the disk counts as stalled. The broker then gives way to the"
                    + " other brokers, if their disks are well.");

    public static final ConfigKey<Boolean> AVOID_SUSPECTS = ConfigKey.flag(
            "avoid-suspect-brokers",
            true,
            "Whether leadership leaves a broker that keeps dropping out or freezing, has a slow disk, or has a broken link. Such a"
                    + " broker is reported in either case. Give all brokers the same value.");

    public static final ConfigKey<Long> SET_ASIDE_BYTES = ConfigKey.bytes(
            "set-aside-bytes",
            "1GiB",
            64L << 20,
            1L << 50,
            "Space for records that were cut off the ends of logs. A replica stops rather than cut off more at once.");

    public static final ConfigKey<List<String>> ADMIT_DISK = ConfigKey.list(
            "admit-disk",
            "",
            "Admits a data directory although a disk of the cluster went back in time. Acknowledged records may be lost."
                    + " The refusal names the value, which holds for one directory and one start.");

    private IntegrityKeys() {}

    /** All keys of this class, in the order of the reference. */
    public static List<ConfigKey<?>> all() {
        return List.of(
                DISK_RESERVE,
                DISK_STALL_TIMEOUT,
                AVOID_SUSPECTS,
                SET_ASIDE_BYTES,
                SCRUB_RATE,
                SCRUB_INTERVAL,
                METADATA_ACCEPT_LOSS,
                ADMIT_DISK);
    }
}
