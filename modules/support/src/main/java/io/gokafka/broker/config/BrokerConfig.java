package io.gokafka.broker.config;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Quantities;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.storage.LogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A broker's own configuration. Its plugins read theirs from the same {@link Settings}.
 *
 * @param id its name
 * @param dataDirectory where it stores everything; may not exist yet
 * @param listeners the addresses of its own listeners
 * @param joinAddresses members of the cluster to join; empty if it starts a new one, or is already a member
 * @param raftPeers overrides for the remembered replication addresses of other brokers
 * @param plugins the plugins that it uses
 * @param durability what an acknowledgment guarantees
 * @param log how its logs are stored
 * @param topics the defaults for topics
 * @param retention what is deleted, and when
 * @param limits its size limits
 * @param shutdownTimeout how long handing over leadership may take at shutdown
 */
public record BrokerConfig(
        BrokerId id,
        Path dataDirectory,
        Listeners listeners,
        List<HostPort> joinAddresses,
        Map<BrokerId, HostPort> raftPeers,
        PluginChoice plugins,
        Durability durability,
        LogConfig log,
        TopicDefaults topics,
        Retention retention,
        Limits limits,
        Duration shutdownTimeout) {
    public BrokerConfig {
        joinAddresses = List.copyOf(joinAddresses);
        raftPeers = Map.copyOf(raftPeers);
    }

    /**
     * The broker's own listeners, excluding those of transports.
     *
     * @param raft where it listens for other brokers
     * @param raftAdvertised the address that they connect to
     * @param http where it serves health and status; port 0 for any
     * @param httpAdvertised the advertised HTTP address, if it differs from the bound one
     */
    public record Listeners(HostPort raft, HostPort raftAdvertised, HostPort http, Optional<HostPort> httpAdvertised) {
        /** The advertised address of the status server, given the address that it was bound to. */
        public HostPort httpAdvertised(HostPort bound) {
            return httpAdvertised.orElse(bound);
        }
    }

    /**
     * Plugins by name.
     *
     * @param transports at least one, without duplicates
     */
    public record PluginChoice(String storage, String consensus, List<String> transports) {
        public PluginChoice {
            transports = List.copyOf(transports);
        }
    }

    /**
     * The defaults for topics and groups.
     *
     * @param autoCreate whether a topic is created on first use
     * @param partitions the default partition count
     * @param replicationFactor the default replication factor, which internal topics use too
     * @param offsetsPartitions the partition count of the consumer groups' internal topic
     * @param transactionsPartitions the partition count of the transactions' internal topic
     * @param groups the groups' default timeouts, and the bounds for a single group's
     */
    public record TopicDefaults(
            boolean autoCreate,
            int partitions,
            int replicationFactor,
            int offsetsPartitions,
            int transactionsPartitions,
            ConsumerTimes groups) {}

    /**
     * The default retention of topics.
     *
     * @param maxAgeMillis the maximum age of records, in milliseconds; -1 for no limit
     * @param maxBytes the maximum size of a partition; -1 for no limit
     * @param checkInterval how often partitions are checked
     * @param producerExpiration how long an inactive producer is remembered
     * @param compactionMemory the bytes available for the keys of a log being compacted
     */
    public record Retention(
            long maxAgeMillis,
            long maxBytes,
            CheckIntervals checkInterval,
            Duration producerExpiration,
            long compactionMemory) {}

    /**
     * How often a broker checks its partitions.
     *
     * @param retention for records to delete
     * @param compaction for records to compact
     */
    public record CheckIntervals(Duration retention, Duration compaction) {}

    /**
     * Sizes, in bytes.
     *
     * @param maxRecordBytes the largest batch
     * @param maxRequestBytes the largest request
     */
    public record Limits(int maxRecordBytes, int maxRequestBytes) {}

    /**
     * Reads the configuration.
     *
     * @throws ConfigException if a value is invalid, or two values conflict
     */
    public static BrokerConfig from(Settings settings) {
        BrokerId id = settings.get(IdentityKeys.ID);
        return new BrokerConfig(
                id,
                dataDirectory(settings, id),
                listeners(settings),
                settings.get(IdentityKeys.JOIN_ADDR),
                settings.get(IdentityKeys.RAFT_PEERS),
                plugins(settings),
                settings.get(LogKeys.DURABILITY),
                new LogConfig(settings.get(LogKeys.SEGMENT_BYTES), settings.get(LogKeys.SEGMENT_AGE)),
                topics(settings),
                retention(settings),
                limits(settings),
                settings.get(LimitKeys.SHUTDOWN_TIMEOUT));
    }

    private static Path dataDirectory(Settings settings, BrokerId id) {
        String text = settings.get(IdentityKeys.DATA_DIR).toString();
        if (text.isBlank()) {
            throw new ConfigException("setting '" + IdentityKeys.DATA_DIR.name()
                    + "' is empty; specify a directory, or remove the setting to use "
                    + IdentityKeys.DATA_DIR.defaultText());
        }
        return Path.of(text.replace(IdentityKeys.ID_PLACEHOLDER, id.value()));
    }

    private static Listeners listeners(Settings settings) {
        ListenerCheck.check(settings, IdentityKeys.all());
        HostPort raft = settings.get(IdentityKeys.RAFT_ADDR);
        if (raft.port() == 0) {
            // Other brokers keep this address in the cluster's metadata and must find the broker there after a restart.
            throw new ConfigException("setting 'raft-addr' needs a fixed port from 1 to 65535, not 0");
        }
        Optional<HostPort> raftAdvertised =
                advertised(settings, IdentityKeys.RAFT_ADDR, IdentityKeys.RAFT_ADVERTISED_ADDR);
        return new Listeners(
                raft,
                raftAdvertised.orElse(raft),
                settings.get(IdentityKeys.HTTP_ADDR),
                advertised(settings, IdentityKeys.HTTP_ADDR, IdentityKeys.HTTP_ADVERTISED_ADDR));
    }

    private static Optional<HostPort> advertised(
            Settings settings, ConfigKey<HostPort> bindKey, ConfigKey<HostPort> advertisedKey) {
        String text = settings.values().getOrDefault(advertisedKey.name(), "");
        if (!LoadedConfig.isUnset(advertisedKey, text)) {
            return Optional.of(reachable(advertisedKey, settings.get(advertisedKey)));
        }
        HostPort bind = settings.get(bindKey);
        if (bind.isWildcard()) {
            throw new ConfigException(
                    "setting '" + bindKey.name() + "' is " + bind + ", which other hosts cannot connect to; set '"
                            + advertisedKey.name() + "' to an address where they can reach this broker");
        }
        return Optional.empty();
    }

    private static HostPort reachable(ConfigKey<HostPort> key, HostPort address) {
        if (address.isWildcard() || address.port() == 0) {
            throw new ConfigException("setting '" + key.name() + "' is " + address
                    + ", which other hosts cannot connect to; specify a resolvable host and a port");
        }
        return address;
    }

    private static PluginChoice plugins(Settings settings) {
        List<String> transports = settings.get(PluginKeys.TRANSPORTS);
        if (transports.isEmpty() || transports.stream().distinct().count() != transports.size()) {
            throw new ConfigException("invalid value '" + String.join(",", transports)
                    + "' for setting 'transports': specify at least one transport, without duplicates");
        }
        return new PluginChoice(settings.get(PluginKeys.STORAGE), settings.get(PluginKeys.CONSENSUS), transports);
    }

    private static TopicDefaults topics(Settings settings) {
        return new TopicDefaults(
                settings.get(TopicKeys.AUTO_CREATE_TOPICS),
                settings.get(TopicKeys.DEFAULT_PARTITIONS),
                settings.get(TopicKeys.DEFAULT_REPLICATION_FACTOR),
                settings.get(TopicKeys.OFFSETS_TOPIC_PARTITIONS),
                settings.get(TopicKeys.TRANSACTIONS_TOPIC_PARTITIONS),
                ConsumerTimes.from(settings));
    }

    private static Retention retention(Settings settings) {
        return new Retention(
                settings.get(RetentionKeys.RETENTION_TIME),
                settings.get(RetentionKeys.RETENTION_BYTES),
                new CheckIntervals(
                        settings.get(RetentionKeys.CHECK_INTERVAL),
                        settings.get(RetentionKeys.COMPACTION_CHECK_INTERVAL)),
                settings.get(RetentionKeys.PRODUCER_ID_EXPIRATION),
                settings.get(RetentionKeys.COMPACTION_MEMORY));
    }

    private static Limits limits(Settings settings) {
        long record = settings.get(LimitKeys.MAX_RECORD_BYTES);
        long request = settings.get(LimitKeys.MAX_REQUEST_BYTES);
        if (!settings.isSet(LimitKeys.MAX_REQUEST_BYTES)) { // a small heap must not invalidate a configured batch size
            long usual = Quantities.bytes(LimitKeys.MAX_REQUEST_BYTES.defaultText());
            request = Math.clamp(record + LimitKeys.REQUEST_OVERHEAD_BYTES, request, usual);
        }
        if (record + LimitKeys.REQUEST_OVERHEAD_BYTES > request) {
            throw new ConfigException(
                    "setting 'max-record-bytes' (" + record + ") is too large for 'max-request-bytes' ("
                            + request + "), which must be at least " + LimitKeys.REQUEST_OVERHEAD_BYTES
                            + " bytes larger; lower the former or raise the latter");
        }
        return new Limits(Math.toIntExact(record), Math.toIntExact(request));
    }
}
