package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.OffsetGap;
import io.gokafka.api.request.DescribeThrottles;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.topic.LoweredDelay;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** A change to the cluster metadata. {@link ClusterRecordCodec} defines its encoding. */
public sealed interface ClusterRecord {
    /** A record of a feature's {@link MetadataPart}. */
    non-sealed interface OfFeature extends ClusterRecord {
        /** Writes the record's value, and returns the kind that reads the value. */
        MetadataPart.Kind writeTo(DataOutputStream out) throws IOException;
    }

    /**
     * Registers a broker, or replaces its registration.
     *
     * @param id its name
     * @param number its broker number, starting at 1 and never reused
     * @param directory identifies its data directory
     * @param endpoints its advertised addresses by name
     * @param draining whether its replicas are being moved away because it is to be removed
     */
    record BrokerRegistered(BrokerId id, int number, UUID directory, Map<String, HostPort> endpoints, boolean draining)
            implements ClusterRecord {
        public BrokerRegistered {
            endpoints = Map.copyOf(endpoints);
        }
    }

    /** Fences a data directory that was replaced by an empty one, so that it cannot rejoin the cluster. */
    record DirectoryFenced(UUID directory) implements ClusterRecord {}

    /** Removes a broker from the cluster. */
    record BrokerRemoved(BrokerId id) implements ClusterRecord {}

    /**
     * Creates a topic.
     *
     * @param name its name
     * @param id its id, which is never reused
     * @param replicationFactor the target number of replicas per partition, reached once there are enough brokers
     * @param configs its settings
     * @param initialVoters for each partition, the voters that its Raft group is created with; reassignments do not change them
     */
    record TopicCreated(
            String name,
            UUID id,
            int replicationFactor,
            Map<String, String> configs,
            List<List<BrokerId>> initialVoters)
            implements ClusterRecord {
        public TopicCreated {
            configs = Map.copyOf(configs);
            initialVoters = initialVoters.stream().map(List::copyOf).toList();
        }
    }

    /**
     * Adds partitions to a topic.
     *
     * @param topic the topic's id
     * @param replicationFactor the target number of replicas per new partition, reached once there are enough brokers
     * @param initialVoters for each new partition, the voters that its Raft group is created with; reassignments do not change them
     */
    record PartitionsAdded(UUID topic, int replicationFactor, List<List<BrokerId>> initialVoters)
            implements ClusterRecord {
        public PartitionsAdded {
            initialVoters = initialVoters.stream().map(List::copyOf).toList();
        }
    }

    /**
     * Replaces a topic's settings.
     *
     * @param topic the topic's id
     * @param configs the complete set, not a delta
     */
    record TopicConfigured(UUID topic, Map<String, String> configs) implements ClusterRecord {
        public TopicConfigured {
            configs = Map.copyOf(configs);
        }
    }

    /**
     * Replaces a consumer group's settings, whether or not the group exists.
     *
     * @param group its name
     * @param configs the complete set; empty to revert to the broker defaults
     */
    record GroupConfigured(String group, Map<String, String> configs) implements ClusterRecord {
        public GroupConfigured {
            configs = Map.copyOf(configs);
        }
    }

    /** Replaces the reassignment throttle of one broker or of the whole cluster. */
    record ThrottleSet(DescribeThrottles.Throttle throttle) implements ClusterRecord {}

    /** Replaces a broker's dynamic settings, or the cluster-wide ones if {@code broker} is empty. */
    record BrokerConfigured(Optional<BrokerId> broker, Map<String, String> configs) implements ClusterRecord {
        public BrokerConfigured {
            configs = Map.copyOf(configs);
        }
    }

    /** Deletes a topic. */
    record TopicDeleted(UUID id) implements ClusterRecord {}

    /** Remembers the end offset of each partition of a topic that is being deleted, and their highest term. See {@link UsedOffsets}. */
    record EndsKept(String topic, List<Long> ends, long term) implements ClusterRecord {
        public EndsKept {
            ends = List.copyOf(ends);
        }

        long end(int partition) {
            return partition < ends.size() ? ends.get(partition) : 0;
        }
    }

    /**
     * Marks a new topic as created by a restore.
     *
     * @param gaps for each partition, its gaps in ascending order. The last one, which may be empty, begins where the backup ends
     * @param replacedTerm the highest known term of the deleted topics with its name, or 0
     */
    record TopicRestored(UUID topic, List<List<OffsetGap>> gaps, long replacedTerm) implements ClusterRecord {
        public TopicRestored {
            gaps = List.copyOf(gaps);
        }
    }

    /**
     * Sets a partition's target replicas, preferred leader first, without starting a reassignment or changing the replication factor.
     *
     * @param topic the topic's id
     * @param partition its number
     * @param replicas the replicas
     */
    record ReplicasAssigned(UUID topic, int partition, List<BrokerId> replicas) implements ClusterRecord {
        public ReplicasAssigned {
            replicas = List.copyOf(replicas);
        }
    }

    /**
     * Starts, completes or cancels a reassignment by replacing the partition's {@link ClusterImage.Placement}.
     *
     * @param topic the topic's id
     * @param partition its number
     * @param replicas the target replicas, preferred leader first
     * @param factor the target replication factor, reached once there are enough brokers
     * @param from the replicas before the reassignment while it is in progress, otherwise empty
     */
    record ReplicasMoved(UUID topic, int partition, List<BrokerId> replicas, int factor, List<BrokerId> from)
            implements ClusterRecord {
        public ReplicasMoved {
            replicas = List.copyOf(replicas);
            from = List.copyOf(from);
        }
    }

    /**
     * Records a partition's new leader. Replay ignores it if a higher term is already recorded.
     *
     * @param topic the topic's id
     * @param partition its number
     * @param leader the broker
     * @param term the term in which it leads
     */
    record LeaderChanged(UUID topic, int partition, BrokerId leader, long term) implements ClusterRecord {}

    /** Marks all producer ids below {@code next} as allocated. */
    record ProducerIdsTaken(long next) implements ClusterRecord {}

    /** Raises the cluster's feature level to one that all brokers support. */
    record LevelRaised(FeatureLevel level) implements ClusterRecord {}

    /** Sets the shared secret with which brokers authenticate each other. */
    record SecretSet(ClusterSecret secret) implements ClusterRecord {}

    /** Puts a broker into maintenance (drains it), or takes it out again. */
    record DrainSet(BrokerId broker, boolean isDrained) implements ClusterRecord {}

    /** Declares a broker lost after it has been down too long, or clears that mark. */
    record LossSet(BrokerId broker, boolean isLost) implements ClusterRecord {}

    /** Removes ACLs and then adds others, in that order. */
    record AclsChanged(List<Acl> removed, List<Acl> added) implements ClusterRecord {}

    /**
     * Replaces a user's credentials.
     *
     * @param credentials empty if the user is deleted
     * @param isRemembered whether a deletion leaves a tombstone, because the user is in the initial users file or may have a certificate
     * @param change how the credentials were set; empty in records from early releases, and when the user is deleted
     */
    record UserChanged(
            String name, List<ScramCredential> credentials, boolean isRemembered, Optional<PasswordChange> change)
            implements ClusterRecord {
        /** The record as earlier versions write it, without a {@link PasswordChange}. */
        public UserChanged(String name, List<ScramCredential> credentials, boolean isRemembered) {
            this(name, credentials, isRemembered, Optional.empty());
        }
    }

    /**
     * Invalidates the certificates and tokens issued to a user up to a time, even after the user is recreated.
     *
     * @param timeMillis epoch milliseconds on the metadata leader's clock; ignored if a later time is already stored
     */
    record UserDeleted(String name, long timeMillis) implements ClusterRecord {}

    /** Replaces an entity's quotas. An empty map removes them. */
    record QuotasChanged(QuotaEntity entity, Map<QuotaType, Double> quotas) implements ClusterRecord {}

    /** Sets or clears a broker's rack. */
    record RackSet(BrokerId broker, Optional<String> rack) implements ClusterRecord {}

    /** Deletes an owner of copies. Its copies become ordinary topics, unless they were deleted earlier in the same batch. */
    record OwnerDeleted(UUID id) implements ClusterRecord {}

    /**
     * Marks a topic as a copy, which only its owner writes to, and sets its state. The first such record precedes the topic's
     * {@link TopicCreated} in the same batch, so no broker ever sees the topic as writable.
     *
     * @param topic the topic's id here
     * @param name the topic's name, here and at the source
     * @param owner the id of what fills the topic, in a feature's part of the metadata
     * @param sourceTopic the topic's id at the source; empty when the source has no topic ids
     * @param resumes how many times an operator has resumed the stopped partitions
     * @param acceptedGaps by partition, the offset below which an operator has accepted that records are missing
     * @param outcome what a promotion has lost or left out, as text for the operator; empty if nothing. In {@link CopyState#CATCHING_UP} it
     *     is the id of the promotion, which the topics of one command share
     */
    record CopySet(
            UUID topic,
            String name,
            UUID owner,
            Optional<UUID> sourceTopic,
            CopyState state,
            int resumes,
            Map<Integer, Long> acceptedGaps,
            String outcome)
            implements ClusterRecord {
        public CopySet {
            acceptedGaps = Map.copyOf(acceptedGaps);
        }

        /** A new copy. */
        public CopySet(UUID topic, String name, UUID owner, Optional<UUID> sourceTopic) {
            this(topic, name, owner, sourceTopic, CopyState.COPYING, 0, Map.of(), "");
        }

        /** The same copy in another state. */
        public CopySet withState(CopyState next) {
            return withState(next, outcome);
        }

        /** The same copy in another state, with another outcome. */
        public CopySet withState(CopyState next, String text) {
            return new CopySet(topic, name, owner, sourceTopic, next, resumes, acceptedGaps, text);
        }
    }

    /** Pauses or resumes retention for these topics. */
    record RetentionPaused(List<UUID> topics, boolean isPaused) implements ClusterRecord {
        public RetentionPaused {
            topics = List.copyOf(topics);
        }
    }

    /** Precedes the {@link TopicConfigured} that lowers a topic's delivery delay. */
    record DelayLowered(UUID topic, LoweredDelay delay) implements ClusterRecord {}
}
