package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ListReassignments;
import io.gokafka.broker.limit.FairShares;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.partition.replica.ReplicaAccess;
import io.gokafka.broker.topic.TopicConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The features' interface to the cluster metadata.
 *
 * <p>Threading: thread-safe. Listeners are called on the state machine's thread and must not block. Durability: a change completes once a
 * majority of the metadata voters has it. Errors: a change fails with {@code NOT_LEADER} unless this broker is the metadata leader.
 */
public interface MetadataAccess {
    /** This broker's latest image, which may lag behind the leader's. */
    ClusterImage image();

    /** The latest image together with its index in the metadata log. */
    IndexedImage latest();

    /**
     * Whether the image includes everything that was committed before this broker started. Until then it may be older than the broker's
     * local data.
     */
    boolean isFreshSinceStart();

    /** Whether this broker is the metadata leader and ready to accept changes. */
    boolean isLeader();

    /** The broker that leads the metadata, if known. */
    Optional<BrokerId> leader();

    /** The metadata voters according to this replica's log, or the initial voters if the log is empty. */
    List<BrokerId> voters();

    /** This broker's replica of the metadata log. */
    ReplicaAccess replica();

    /** Registers a listener that is called with each new image. */
    void onChange(Consumer<ClusterImage> listener);

    /** Waits until the image satisfies the predicate. Returns false on timeout. */
    boolean await(Predicate<ClusterImage> wanted, Duration atMost) throws InterruptedException;

    /** The metadata commit index, from a linearizable read. Fails with {@code NOT_LEADER} unless this broker is the metadata leader. */
    CompletableFuture<Long> confirmedIndex();

    /**
     * Appends the records that a function derives from the leader's current state. The function runs on the state's thread and must not
     * block. Fails with {@code NOT_LEADER} unless this broker leads the metadata.
     */
    CompletableFuture<Boolean> change(Function<ClusterImage, List<ClusterRecord>> changes);

    /** Divides this broker's limits among the teams that the ACLs define. */
    FairShares fairShares();

    /**
     * Throws {@code STATE_LIMIT_REACHED} unless the cluster as a whole has room for this many more replicas. A restore checks once for all
     * its topics, so {@link #checkCopy} and {@link #createCopyOnFewerBrokers} skip this limit.
     */
    void checkRoomForReplicas(long added);

    /** Creates a topic, with the same checks as for a client's request. */
    CompletableFuture<TopicCreated> createTopic(CreateTopic request);

    /** Checks a topic as {@link #createCopyOnFewerBrokers} does, and creates nothing. */
    CompletableFuture<Boolean> checkCopy(CreateTopic request);

    /**
     * Creates a topic as a read-only copy. Fails when the owner is gone, or has had a topic of this name.
     *
     * @param sourceTopic the topic's id at the source, if it has one
     */
    CompletableFuture<TopicCreated> createCopy(CreateTopic request, UUID owner, Optional<UUID> sourceTopic);

    /**
     * Like {@link #createCopy}, but accepts fewer brokers than the replication factor and adds the missing replicas as brokers join. The
     * caller must have checked the {@link TopicPlan} of all its topics, so that no limit stops it halfway.
     *
     * @param storedEnds the end of each partition in the backup, from which {@link UsedOffsets} derives the new topic's gaps
     */
    CompletableFuture<TopicCreated> createCopyOnFewerBrokers(
            CreateTopic request, UUID owner, UUID storedTopic, List<Long> storedEnds);

    /** Grows a copy to {@code total} partitions, unless its promotion can no longer be cancelled. */
    CompletableFuture<CreatePartitions.Result> growCopy(UUID topic, int total);

    /** Changes a group's settings atomically. */
    CompletableFuture<AlterGroupConfig.Result> alterConfig(AlterGroupConfig request, SettingRules rules);

    /** Changes ACLs. */
    CompletableFuture<AlterAcls.Result> alterAcls(AlterAcls request);

    /** Changes quotas. */
    CompletableFuture<AlterQuotas.Result> alterQuotas(AlterQuotas request);

    /** The reassignments in progress, according to this broker's image. */
    ListReassignments.Result reassignments(ListReassignments request);

    /** The default retention from this broker's configuration file. */
    TopicConfig.Retention defaultRetention();

    /** The default replication factor for new topics, which applies while this broker is the metadata leader. */
    int defaultReplicationFactor();

    /** The default partition count for new topics, which applies while this broker is the metadata leader. */
    int defaultPartitions();

    /** Allows topics to enable tiered storage while this broker is the metadata leader. Call it only if the broker has an object store. */
    void allowTiering();

    /** Whether topics may enable tiered storage while this broker is the metadata leader. */
    boolean allowsTiering();
}
