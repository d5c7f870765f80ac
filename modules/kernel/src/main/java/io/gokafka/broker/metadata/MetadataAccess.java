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
import io.gokafka.broker.partition.ReplicaAccess;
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
 * What features may do with the cluster's metadata.
 *
 * <p>Threading: safe for use by several threads. Listeners are called on the metadata's thread and must not block. Durability: a change completes
 * when a majority of the metadata's voters has the change. Errors: a change fails with {@code NOT_LEADER} unless this broker leads the metadata.
 */
public interface MetadataAccess {
    /** The metadata as this broker knows it. */
    ClusterImage image();

    /** The same, with how much of the log is in it. */
    IndexedImage latest();

    /** Whether the image has everything that was committed before this broker was started; nothing is too old to judge by then. */
    boolean isOfThisLife();

    /** Whether changes can be made here. */
    boolean isLeader();

    /** The broker that leads the metadata, if known. */
    Optional<BrokerId> leader();

    /** The voters of the metadata's group by this replica's log. An empty log gives the initial voters. */
    List<BrokerId> voters();

    /** The replica. */
    ReplicaAccess replica();

    /** Is told of each new image. */
    void onChange(Consumer<ClusterImage> listener);

    /** Waits until the image is as wanted; false when the time is up. */
    boolean await(Predicate<ClusterImage> wanted, Duration atMost) throws InterruptedException;

    /** The index up to which the metadata is committed, by a confirmed read. Fails with {@code NOT_LEADER} unless this broker leads the metadata. */
    CompletableFuture<Long> confirmedIndex();

    /**
     * Appends the records that a function derives from the leader's current state. The function runs on the state's thread and must not
     * block. Fails with {@code NOT_LEADER} unless this broker leads the metadata.
     */
    CompletableFuture<Boolean> change(Function<ClusterImage, List<ClusterRecord>> changes);

    /** Divides this broker's limits among the teams that the ACLs define. */
    FairShares fairShares();

    /**
     * Throws {@code STATE_LIMIT_REACHED} unless the brokers together have room for so many more replicas. A restore asks once for all its topics, so
     * {@link #checkCopy} and {@link #createCopyOnFewerBrokers} leave that limit out.
     */
    void checkRoomForReplicas(long added);

    /** Creates a topic, as for a client. */
    CompletableFuture<TopicCreated> createTopic(CreateTopic request);

    /** Checks a topic as {@link #createCopyOnFewerBrokers} does, and creates nothing. */
    CompletableFuture<Boolean> checkCopy(CreateTopic request);

    /**
     * Creates a topic as a read-only copy. Fails when the owner is gone, or has had a topic of this name.
     *
     * @param sourceTopic the topic's id at the source, if it has one
     */
    CompletableFuture<TopicCreated> createCopy(CreateTopic request, UUID owner, Optional<UUID> sourceTopic);

    /** As {@link #createCopy}. With fewer brokers than the replication factor, the topic gets its replicas as brokers join.
     * The caller has checked the {@link TopicPlan} of all its topics, so that no limit stops the caller halfway. */
    CompletableFuture<TopicCreated> createCopyOnFewerBrokers(CreateTopic request, UUID owner, UUID storedTopic);

    /** Raises a copy's partitions to a total, unless the copy's promotion is past cancelling. */
    CompletableFuture<CreatePartitions.Result> growCopy(UUID topic, int total);

    /** Changes a group's settings: all of them, or none. */
    CompletableFuture<AlterGroupConfig.Result> alterConfig(AlterGroupConfig request, SettingRules rules);

    /** Changes ACLs. */
    CompletableFuture<AlterAcls.Result> alterAcls(AlterAcls request);

    /** Changes quotas. */
    CompletableFuture<AlterQuotas.Result> alterQuotas(AlterQuotas request);

    /** The running reassignments, as far as this broker has heard. */
    ListReassignments.Result reassignments(ListReassignments request);

    /** The retention of a topic that sets none, by this broker's configuration file. */
    TopicConfig.Retention defaultRetention();

    /** The replication factor of a topic that names none, while this broker leads the metadata. */
    int defaultReplicationFactor();

    /** The number of partitions of a topic that names none, while this broker leads the metadata. */
    int defaultPartitions();

    /** Lets topics switch tiered storage on while this broker leads the metadata. For a broker that has an object store. */
    void allowTiering();

    /** Whether topics may switch tiered storage on while this broker leads the metadata. */
    boolean allowsTiering();

    /**
     * Throws {@code UNSUPPORTED} while a broker may have an earlier version of the consensus plugin, which lacks restores, links, throttles and
     * unclean elections.
     *
     * @param what is refused, in the plural
     */
    void requireUpgradedConsensus(String what);
}
