package io.gokafka.consensus.jgroups;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.security.Security;
import io.gokafka.raft.RaftSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The plugin's settings.
 *
 * @param raft how the groups replicate and elect
 * @param maxFrame connections that announce a larger message, in bytes, are closed
 * @param failureTimeout a broker that is silent for so long is taken for dead
 * @param verifyTimeout how long a broker whose connection broke may take to answer
 * @param security TLS between brokers
 */
public record JGroupsSettings(
        RaftSettings raft, int maxFrame, Duration failureTimeout, Duration verifyTimeout, Security security) {
    private static final String PREFIX = "consensus.jgroups.";
    private static final long MIB = 1 << 20;
    private static final RaftSettings.Keys RAFT = new RaftSettings.Keys(PREFIX);

    private static final ConfigKey<Long> MAX_FRAME = ConfigKey.bytes(
            PREFIX + "max-frame",
            "64MiB",
            MIB,
            1024 * MIB,
            "A connection that announces a larger message is closed. Must be larger than the largest record batch.");
    private static final ConfigKey<Duration> FAILURE_TIMEOUT = ConfigKey.duration(
            PREFIX + "failure-timeout",
            "2s",
            Duration.ofMillis(500),
            Duration.ofMinutes(5),
            "A connected broker that is silent for this long counts as dead.");
    private static final ConfigKey<Duration> VERIFY_TIMEOUT = ConfigKey.duration(
            PREFIX + "verify-timeout",
            "100ms",
            Duration.ofMillis(10),
            Duration.ofSeconds(10),
            "A broker whose connection broke counts as dead if it does not answer within this time.");

    /** All keys. */
    public static List<ConfigKey<?>> keys() {
        List<ConfigKey<?>> keys = new ArrayList<>(RAFT.all());
        keys.addAll(List.of(MAX_FRAME, FAILURE_TIMEOUT, VERIFY_TIMEOUT));
        return List.copyOf(keys);
    }

    /** Reads them, for a broker without TLS. */
    public static JGroupsSettings of(Settings settings) {
        return of(settings, Security.OFF);
    }

    /** Reads them. */
    public static JGroupsSettings of(Settings settings, Security security) {
        return new JGroupsSettings(
                RAFT.read(settings),
                Math.toIntExact(settings.get(MAX_FRAME)),
                settings.get(FAILURE_TIMEOUT),
                settings.get(VERIFY_TIMEOUT),
                security);
    }
}
