package io.gokafka.consensus.stack;

import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Quantities;
import io.gokafka.api.config.Settings;
import io.gokafka.raft.RaftSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings of both plugins.
 *
 * @param raft how the groups replicate and elect
 * @param maxFrame the limit in bytes on a packet's payload, and on a broker's partly received messages
 * @param failureTimeout how long a broker may be silent before it is considered dead
 * @param verifyTimeout how long a broker whose connection broke has to respond
 * @param security TLS between brokers
 */
public record JGroupsSettings(
        RaftSettings raft, int maxFrame, Duration failureTimeout, Duration verifyTimeout, Security security) {
    private static final long MIB = 1 << 20;
    private static final String PREFIX = "consensus.";
    private static final Keys KEYS = new Keys(PREFIX);

    private static final class Keys {
        private final RaftSettings.Keys raft;
        private final ConfigKey<Long> maxFrame;
        private final ConfigKey<Duration> failureTimeout;
        private final ConfigKey<Duration> verifyTimeout;

        Keys(String prefix) {
            raft = new RaftSettings.Keys(prefix);
            maxFrame = ConfigKey.bytes(
                            prefix + "max-frame",
                            "64MiB",
                            MIB,
                            1024 * MIB,
                            "Maximum size of a packet from another broker, and of that broker's partly received messages together."
                                    + " Must be at least consensus.max-message. A larger record batch is still replicated, one at a time.")
                    .followingHeap();
            failureTimeout = ConfigKey.duration(
                    prefix + "failure-timeout",
                    "2s",
                    Duration.ofMillis(500),
                    Duration.ofMinutes(5),
                    "How long a connected broker can be silent before it is considered dead.");
            verifyTimeout = ConfigKey.duration(
                    prefix + "verify-timeout",
                    "100ms",
                    Duration.ofMillis(10),
                    Duration.ofSeconds(10),
                    "How long a broker has to respond after its connection drops before it is considered dead.");
        }

        List<ConfigKey<?>> all() {
            List<ConfigKey<?>> keys = new ArrayList<>(raft.all());
            keys.addAll(List.of(maxFrame, failureTimeout, verifyTimeout));
            return List.copyOf(keys);
        }

        JGroupsSettings read(Settings settings, Security security) {
            RaftSettings replication = raft.read(settings);
            int frame = Math.toIntExact(settings.get(maxFrame));
            if (settings.isSet(maxFrame) && frame < replication.maxMessage()) {
                throw new ConfigException("setting 'consensus.max-frame' (" + Quantities.bytesText(frame)
                        + ") is smaller than 'consensus.max-message' (" + Quantities.bytesText(replication.maxMessage())
                        + "); raise the former or lower the latter");
            }
            return new JGroupsSettings(
                    replication,
                    Math.max(frame, replication.maxMessage()),
                    settings.get(failureTimeout),
                    settings.get(verifyTimeout),
                    security);
        }
    }

    /** The keys, which both plugins share. */
    public static List<ConfigKey<?>> keys() {
        return KEYS.all();
    }

    /** Reads the shared keys, for a broker without TLS. */
    public static JGroupsSettings of(Settings settings) {
        return of(settings, Security.OFF);
    }

    /** Reads the shared keys. */
    public static JGroupsSettings of(Settings settings, Security security) {
        return KEYS.read(settings, security);
    }
}
