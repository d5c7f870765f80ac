package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigKey;
import java.time.Duration;
import java.util.List;

/** The settings that protect the integrity of stored data. */
public final class IntegrityKeys {
    public static final ConfigKey<Long> DISK_RESERVE = ConfigKey.bytes(
            "disk-reserve",
            "256MiB",
            0,
            1L << 40,
            "Minimum free space on the data-dir disk. Below it, the broker rejects writes but still serves reads. Capped at 5% of the disk; 0 disables the reserve.");

    public static final ConfigKey<Long> SCRUB_RATE = ConfigKey.bytes(
            "scrub-rate",
            "8MiB",
            0,
            1L << 40,
            "Read rate, in bytes per second, of the background scrub that checks stored data for corruption. 0 disables scrubbing.");

    public static final ConfigKey<Duration> SCRUB_INTERVAL = ConfigKey.duration(
            "scrub-interval",
            "7d",
            Duration.ofSeconds(1),
            Duration.ofDays(365),
            "Interval between full scrubs of each log, if scrub-rate allows.");

    public static final ConfigKey<Boolean> METADATA_ACCEPT_LOSS = ConfigKey.flag(
            "metadata-accept-loss",
            false,
            "Allows this broker's metadata replica to vote again after it has lost writes to a damaged journal or a power loss. The most recent metadata changes may be lost. Set it for a single start, and only if no metadata leader can be elected.");

    public static final ConfigKey<Duration> DISK_STALL_TIMEOUT = ConfigKey.duration(
            "disk-stall-timeout",
            "3s",
            Duration.ofSeconds(1),
            Duration.ofDays(1),
            "How long a write or fsync can hang before the disk is considered stalled. The broker then hands over to the other brokers, provided their disks are healthy.");

    public static final ConfigKey<Boolean> AVOID_SUSPECTS = ConfigKey.flag(
            "avoid-suspect-brokers",
            true,
            "Whether to move leadership off a broker that keeps disconnecting or freezing, or has a slow disk or a broken network link. Degraded brokers are reported either way. Use the same value on all brokers.");

    public static final ConfigKey<Long> SET_ASIDE_BYTES = ConfigKey.bytes(
            "set-aside-bytes",
            "1GiB",
            64L << 20,
            1L << 50,
            "Disk space for keeping records truncated from the ends of logs. A replica stops rather than truncate more than this at once.");

    public static final ConfigKey<List<String>> ADMIT_DISK = ConfigKey.list(
            "admit-disk",
            "",
            "Accepts a data directory even though a disk in the cluster was rolled back to an earlier state. Acknowledged records may be lost. The error message gives the value to use, which is valid for one directory and one start.");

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
