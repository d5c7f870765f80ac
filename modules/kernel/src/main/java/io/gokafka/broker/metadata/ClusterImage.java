package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.DescribeThrottles;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.dynamic.BrokerConfigs;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.topic.LoweredDelay;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * An immutable snapshot of the cluster metadata.
 *
 * @param brokers the members, sorted by broker number
 * @param topics the topics by name, sorted
 * @param topicNames topic names by id, with exactly one entry for each of {@code topics}
 * @param leaders the last reported leader of each partition, which may be stale; absent until one has reported
 * @param nextProducerId no producer id at or above this has been allocated
 * @param fenced the data directories that were replaced by empty ones, oldest first; only the most recent are kept
 * @param level the feature level, which limits what brokers may write to replicated logs
 * @param secret the shared secret with which brokers authenticate each other; empty until the {@code Controller} sets it
 * @param groupConfigs consumer group settings by group name; a group without settings has no entry
 * @param outOfService the brokers that are drained or lost
 * @param security users, ACLs and quotas
 * @param racks the rack of each broker that has one
 * @param throttles the rate limits for copying logs to new replicas
 * @param copies the topics that a feature fills from a source
 * @param deletedTopics the most recently deleted topics. Absence from {@code topics} does not prove a deletion, because metadata may have
 *     been lost
 * @param usedOffsets the offsets that restores must not reuse
 * @param brokerConfigs the dynamic broker settings
 * @param pausedRetention the topics whose retention is paused
 * @param parts the features' state; see {@link #part}
 * @param hasUnreadRecords whether the metadata contains records of a feature that this broker does not have
 */
public record ClusterImage(
        List<ClusterRecord.BrokerRegistered> brokers,
        Map<String, Topic> topics,
        Map<UUID, String> topicNames,
        Map<PartitionKey, Leader> leaders,
        long nextProducerId,
        List<UUID> fenced,
        FeatureLevel level,
        Optional<ClusterSecret> secret,
        Map<String, Map<String, String>> groupConfigs,
        OutOfService outOfService,
        SecurityImage security,
        Map<BrokerId, String> racks,
        List<DescribeThrottles.Throttle> throttles,
        Copies copies,
        Set<UUID> deletedTopics,
        UsedOffsets usedOffsets,
        BrokerConfigs brokerConfigs,
        Set<UUID> pausedRetention,
        List<Object> parts,
        boolean hasUnreadRecords) {

    /** The image before any record has been applied. */
    public static final ClusterImage EMPTY = new ClusterImage(List.of(), Map.of(), Map.of(), Map.of(), 0);

    /** An image without a feature level. */
    public ClusterImage(
            List<ClusterRecord.BrokerRegistered> brokers,
            Map<String, Topic> topics,
            Map<UUID, String> topicNames,
            Map<PartitionKey, Leader> leaders,
            long nextProducerId) {
        this(
                brokers,
                topics,
                topicNames,
                leaders,
                nextProducerId,
                List.of(),
                FeatureLevel.NONE,
                Optional.empty(),
                Map.of(),
                OutOfService.NONE,
                SecurityImage.EMPTY,
                Map.of(),
                List.of(),
                Copies.NONE,
                Set.of(),
                UsedOffsets.NONE,
                BrokerConfigs.NONE,
                Set.of(),
                List.of(),
                false);
    }

    /**
     * A partition by its topic's id.
     *
     * @param topic the topic
     * @param partition its number
     */
    public record PartitionKey(UUID topic, int partition) {
        /**
         * Scatters adjacent partitions. Immutable maps use linear probing, so consecutive hashes would make lookups scan a large topic's
         * partitions.
         */
        @Override
        public int hashCode() {
            return (31 * topic.hashCode() + partition) * 0x9E3779B9;
        }

        /** Explicit because the generated method is slow until fully JIT-compiled, and startup looks up thousands of keys. */
        @Override
        public boolean equals(Object other) {
            return other instanceof PartitionKey key && partition == key.partition && topic.equals(key.topic);
        }
    }

    /**
     * A partition's leader.
     *
     * @param broker the leader
     * @param term the Raft term in which it was elected
     */
    public record Leader(BrokerId broker, long term) {}

    /**
     * A partition's replica assignment.
     *
     * @param replicas the target replicas, preferred leader first; the Raft group's actual voters may lag behind
     * @param factor the target replication factor, which exceeds the number of replicas while there are too few brokers. During a
     *     reassignment it keeps its previous value
     * @param from the replicas before the reassignment in progress, plus any target that has since been marked for removal; empty if none
     *     is in progress
     */
    public record Placement(List<BrokerId> replicas, int factor, List<BrokerId> from) {
        public Placement {
            replicas = List.copyOf(replicas);
            from = List.copyOf(from);
        }

        /** Whether a reassignment is in progress. */
        public boolean isMoving() {
            return !from.isEmpty();
        }
    }

    /**
     * A topic.
     *
     * @param definition its creation record, updated with the current settings and any added partitions
     * @param placements the replica assignments, indexed by partition
     * @param loweredDelay the combined effect of all reductions of its delivery delay
     * @param earlierCounts the partition counts that it had before partitions were added, ascending. Counts that were replaced before
     *     feature level 20 may be missing
     */
    public record Topic(
            ClusterRecord.TopicCreated definition,
            List<Placement> placements,
            LoweredDelay loweredDelay,
            List<Integer> earlierCounts) {
        /** A topic that has never grown, and whose delivery delay was never lowered. */
        public Topic(ClusterRecord.TopicCreated definition, List<Placement> placements) {
            this(definition, placements, LoweredDelay.NEVER, List.of());
        }

        public Topic {
            placements = List.copyOf(placements);
            earlierCounts = List.copyOf(earlierCounts);
        }

        /** Whether this is an internal topic. A user topic created before its name was reserved remains an ordinary topic. */
        public boolean isInternal() {
            return TopicIds.isInternal(name(), id());
        }

        /** A newly created topic, placed on its initial voters. */
        public Topic(ClusterRecord.TopicCreated definition) {
            this(
                    definition,
                    definition.initialVoters().stream()
                            .map(voters -> new Placement(voters, definition.replicationFactor(), List.of()))
                            .toList());
        }

        /** Its name. */
        public String name() {
            return definition.name();
        }

        /** Its id. */
        public UUID id() {
            return definition.id();
        }

        /** The settings that were explicitly set on it. */
        public Map<String, String> configs() {
            return definition.configs();
        }

        /** How many partitions it has. */
        public int partitionCount() {
            return placements.size();
        }

        /** The target replication factor, or the highest one if partitions differ. */
        public int replicationFactor() {
            return placements.stream().mapToInt(Placement::factor).max().orElse(definition.replicationFactor());
        }

        /** The lowest replication factor among the partitions that are not being reassigned, or 0 if they all have the same. */
        public int lowestFactor() {
            int lowest = Integer.MAX_VALUE;
            int highest = 0;
            for (Placement each : placements) {
                if (!each.isMoving()) {
                    lowest = Math.min(lowest, each.factor());
                    highest = Math.max(highest, each.factor());
                }
            }
            return lowest < highest ? lowest : 0;
        }

        /** The voters that a partition's Raft group was created with. */
        public List<BrokerId> initialVoters(int partition) {
            return definition.initialVoters().get(partition);
        }

        /** A partition's target replicas, preferred leader first. */
        public List<BrokerId> replicas(int partition) {
            return placements.get(partition).replicas();
        }

        /** The replicas of all partitions. */
        public List<List<BrokerId>> replicas() {
            return placements.stream().map(Placement::replicas).toList();
        }
    }

    /** Looks up a member by id. */
    public Optional<ClusterRecord.BrokerRegistered> broker(BrokerId id) {
        return brokers.stream().filter(b -> b.id().equals(id)).findFirst();
    }

    /** Looks up a member by id, and throws {@code UNKNOWN_BROKER} if there is none. */
    public ClusterRecord.BrokerRegistered requireBroker(BrokerId id) {
        return broker(id)
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_BROKER, "broker '" + id + "' does not exist; see 'gokafka brokers list'"));
    }

    /**
     * A topic's effective settings on a broker: its own on top of the dynamic broker defaults, which internal topics do not inherit.
     * Retention is unlimited while it is paused.
     */
    public Map<String, String> configsOf(Topic topic, BrokerId broker) {
        Map<String, String> configs =
                topic.isInternal() ? topic.configs() : brokerConfigs.under(topic.configs(), Optional.of(broker));
        if (!TopicGuards.keepsRecords(this, topic.id())) {
            return configs;
        }
        Map<String, String> paused = new HashMap<>(configs);
        paused.putAll(Map.of("retention.ms", "-1", "retention.bytes", "-1"));
        return paused;
    }

    /** The {@linkplain MetadataPart.State#view view} of a feature's part; empty when this broker lacks the feature, and in {@link #EMPTY}. Cheap. */
    public <T> Optional<T> part(Class<T> type) {
        for (Object part : parts) {
            if (type.isInstance(part)) {
                return Optional.of(type.cast(part));
            }
        }
        return Optional.empty();
    }

    /** Whether any installed feature knows this id as an owner of {@link #copies}. */
    public boolean hasOwner(UUID id) {
        return MetadataParts.INSTALLED.stream().anyMatch(part -> part.hasOwner(this, id));
    }

    /** Throws {@link RequestException} if clients may not currently access the topic. */
    public void refuseIfNotServed(Topic topic) {
        TopicGuards.checkServe(this, topic);
    }

    /** See {@link MetadataPart#maxRetentionMillis}. */
    public long maxRetentionMillis(String topic) {
        return TopicGuards.maxRetentionMillis(this, topic);
    }

    /** The rack of a member. */
    public Optional<String> rack(BrokerId id) {
        return Optional.ofNullable(racks.get(id));
    }

    /** Whether the broker's recorded rack differs from this one, and the feature level allows recording racks. */
    public boolean lacksRack(BrokerId id, Optional<String> rack) {
        return level.includes(FeatureLevel.BASE) && !rack(id).equals(rack);
    }

    /** Whether the name belongs to an internal topic, or is reserved for one that does not exist yet. */
    public boolean isInternal(String name) {
        return TopicNames.isInternal(name) && topic(name).map(Topic::isInternal).orElse(true);
    }

    /** A topic by its name. */
    public Optional<Topic> topic(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    /** A topic by its id. */
    public Optional<Topic> topic(UUID id) {
        String name = topicNames.get(id);
        return name == null ? Optional.empty() : topic(name);
    }

    /** Whether the metadata has recorded the deletion of the topic whose id is part of this {@link #logId}. */
    public boolean isOfDeletedTopic(LogId log) {
        String id = log.value().substring(log.value().lastIndexOf('.') + 1);
        return id.matches("[0-9a-f]{32}")
                && deletedTopics.contains(
                        new UUID(HexFormat.fromHexDigitsToLong(id, 0, 16), HexFormat.fromHexDigitsToLong(id, 16, 32)));
    }

    /** The id of a partition's log. It includes the topic id, so a recreated topic never reuses the logs of its predecessor. */
    public static LogId logId(Topic topic, int partition) {
        String name = topic.name();
        String readable = name.substring(0, Math.min(name.length(), 180));
        HexFormat hex = HexFormat.of();
        return new LogId(
                readable + "-" + partition + "." + hex.toHexDigits(topic.id().getMostSignificantBits())
                        + hex.toHexDigits(topic.id().getLeastSignificantBits()));
    }
}
