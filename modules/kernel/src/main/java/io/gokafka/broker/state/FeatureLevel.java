package io.gokafka.broker.state;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * Controls what brokers may write to replicated logs. A cluster uses the highest level that all of its brokers support. The metadata leader
 * raises the level once the last broker has been upgraded, unless a broker is holding it for an operator to raise. The level is never
 * lowered.
 *
 * <p>A new record type or version declares the level that it needs ({@link StateRecord#needs}), and cannot be written until the cluster
 * reaches it ({@link StateMachine}). The meaning of a released level never changes; the next change gets a new level. All features of one
 * release share that release's new level.
 */
public enum FeatureLevel {
    /** Readable by all versions, including those that predate feature levels. */
    BASE(
            0,
            Map.of(
                    "metadata.version",
                    25,
                    "group.version",
                    1)), // 25 is 4.0-IV3: the consumer group protocol is complete

    /** The metadata stores the level itself, and a secret with which brokers authenticate each other. */
    SECRET(1, Map.of()),

    /** Topics can store settings that have no effect. Earlier versions do not open the partitions of a topic with an unknown setting. */
    TOPIC_HINTS(2, Map.of()),

    /** The metadata stores consumer group settings. */
    GROUP_CONFIGS(3, Map.of()),

    /** Adds transaction markers in partitions, pending transactional offsets in groups, and {@code __transaction_state}. */
    TRANSACTIONS(4, Map.of("transaction.version", 2)),

    /** The metadata stores users, ACLs and quotas. */
    SECURITY(5, Map.of()),

    /** The metadata stores broker racks. */
    RACKS(6, Map.of()),

    /** The metadata stores how each password was set, per-IP quotas and {@code controller_mutation_rate} quotas. */
    ACCOUNTS(7, Map.of()),

    /** The metadata stores rebalancing and throttle state, and tracks replaced disks and recoveries. */
    OPERATIONS(8, Map.of()),

    /** The metadata stores links and their topics, and the logs of those topics contain mirror markers. */
    LINKS(9, Map.of()),

    /** The schema registry, and topics that require a schema ID. */
    SCHEMAS(10, Map.of()),

    /** Share groups, dead letters and delayed delivery. Kafka's {@code share.version} 2 includes dead letters. */
    QUEUES(11, Map.of("share.version", 2)),
    /**
     * The metadata stores broker settings, lowered delivery delays and dead-letter owners. A topic's cleanup policy may be empty. Consumer
     * groups store topic IDs, and share groups count dropped and expired records.
     */
    BROKER_CONFIGS(12, Map.of()),

    /**
     * Links mirror schemas, queues and group settings, and mark what they have mirrored. Schemas have GUIDs and metadata.
     * {@code storage=rocksdb} creates a shared log.
     */
    STANDBY(13, Map.of()),
    /** The metadata stores backup and restore state. */
    BACKUPS(14, Map.of()),
    /** Topics may use tiered storage, and their logs and snapshots contain object lists. */
    TIERING(15, Map.of()),

    /**
     * The metadata stores the identity of its object store, and restore options. Backups list their objects in a tree, and may be partial.
     */
    STORES(16, Map.of()),

    /** Topics can be protected from deletion, and the cluster can have a name. */
    GUARDS(17, Map.of()),

    /**
     * With {@code consensus=jgroups-raft}, all brokers can restore, link, throttle and follow an unclean election. The metadata stores
     * prefix limits and ACLs for groups, and queues can be ordered by key.
     */
    JGROUPS_RAFT(18, Map.of()),

    /**
     * Restored offsets are marked, so that a member that has left cannot overwrite them. A change of a queue's ordering keeps workers out
     * across a coordinator failover.
     */
    RESTORED_OFFSETS(19, Map.of()),

    /**
     * The cluster remembers what was deleted, so that a restore reuses no offset, and neither a reused name nor a returning replica brings
     * anything back. Groups on a mirror wait for their positions, and schedules for their standby.
     */
    REMOVALS(20, Map.of());

    /** The highest level that this version supports. */
    public static final FeatureLevel NEWEST = values()[values().length - 1];

    /** The initial level of a cluster that several brokers bootstrap together. Every released version that can take part supports it. */
    public static final FeatureLevel FOUNDING = QUEUES;

    private final int number;

    @SuppressWarnings("ImmutableEnumChecker") // all are created with Map.of
    private final Map<String, Integer> kafkaFeatures;

    /**
     * Defines a level.
     *
     * @param number the level number, starting at 0
     * @param kafkaFeatures the Kafka feature versions that clients can rely on from this level onward
     */
    FeatureLevel(int number, Map<String, Integer> kafkaFeatures) {
        this.number = number;
        this.kafkaFeatures = kafkaFeatures;
    }

    /** The level number, starting at 0. */
    public int number() {
        return number;
    }

    /** Whether data that needs the other level may be written at this one. */
    public boolean includes(FeatureLevel other) {
        return number >= other.number;
    }

    /**
     * Rejects anything that needs a higher level than this one, which must be the cluster's level.
     *
     * @param what what is being rejected, as a plural noun
     * @throws RequestException {@code UNSUPPORTED}, with a message that explains the remedy
     */
    public void require(FeatureLevel needed, String what) {
        if (!includes(needed)) {
            throw new RequestException(
                    ErrorCode.UNSUPPORTED,
                    what + " require feature level " + needed.number + ", but the cluster is at level " + number
                            + ": upgrade all brokers, then try again. If hold-feature-level is set, also run"
                            + " 'gokafka brokers raise-level'");
        }
    }

    /** The Kafka features of a cluster at this level, with their versions. */
    public Map<String, Integer> kafkaFeatures() {
        Map<String, Integer> all = new TreeMap<>();
        Arrays.stream(values()).filter(this::includes).forEach(level -> all.putAll(level.kafkaFeatures));
        return all;
    }

    /** Looks up the level that a cluster uses; throws {@link ConfigException} if this version does not support it. */
    public static FeatureLevel used(int number) {
        return Arrays.stream(values())
                .filter(level -> level.number == number)
                .findFirst()
                .orElseThrow(() -> new ConfigException("the cluster uses feature level " + number
                        + ", but this version of gokafka only supports up to level " + NEWEST.number
                        + ": run the same version as the other brokers"));
    }

    /** The highest level supported by both this broker and another, given the other broker's newest level. */
    public static FeatureLevel common(int newestOfOther) {
        return Arrays.stream(values())
                .filter(level -> level.number <= newestOfOther)
                .reduce(BASE, (_, higher) -> higher);
    }
}
