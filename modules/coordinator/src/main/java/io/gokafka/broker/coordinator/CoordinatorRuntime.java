package io.gokafka.broker.coordinator;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.LogId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.hosting.LocalPartitions;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.request.ClusterDirectory;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.thread.Activity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Hosts all coordinators of one {@link CoordinatorType} on a broker: opens their partitions, finds the coordinator for a key, and ticks
 * them.
 *
 * <p>Lifecycle: the broker opens each partition of {@link #topic} through {@link #open}, and calls {@link #tick} every
 * {@link #TICK_INTERVAL}. The runtime has no thread of its own and does not need to be closed.
 *
 * <p>Leadership: this class relies on the broker's local view, which may be stale. A coordinator confirms its leadership when it responds.
 *
 * <p>Threading: thread-safe. Only {@link #open} and {@link #listAll} block.
 *
 * @param <C> the coordinator of one partition
 */
public final class CoordinatorRuntime<C extends Coordinator> {
    /** How often the broker calls {@link #tick}, unless no coordinator has been used for a minute. */
    public static final Duration TICK_INTERVAL = Duration.ofMillis(100);

    private final CoordinatorType<?, C> type;
    private final MetadataAccess metadata;
    private final LocalPartitions hosted;
    private final ClusterDirectory directory;
    private final BooleanSupplier isServing;
    private final Activity activity = new Activity(System::nanoTime);
    private final ListingGaps gaps = new ListingGaps(System::nanoTime);

    /**
     * Creates the runtime. A broker has one per coordinator type.
     *
     * @param isServing whether the broker is serving requests
     */
    public CoordinatorRuntime(
            CoordinatorType<?, C> type,
            MetadataAccess metadata,
            LocalPartitions hosted,
            ClusterDirectory directory,
            BooleanSupplier isServing) {
        this.type = type;
        this.metadata = metadata;
        this.hosted = hosted;
        this.directory = directory;
        this.isServing = isServing;
    }

    /** The internal topic of these coordinators. */
    public String topic() {
        return type.topic();
    }

    /** Opens a partition of {@link #topic}; see {@link CoordinatorPartition#open}. The caller must close it. */
    public HostedPartition open(TopicPartition name, LogId id, Storage storage, LogConfig config) {
        HostedPartition partition = CoordinatorPartition.open(type, name, id, storage, config);
        gaps.onRole(name.partition(), false);
        activity.note();
        partition.replica().addRoleListener(role -> {
            gaps.onRole(name.partition(), role instanceof Role.Leader);
            activity.note();
        });
        return partition;
    }

    /**
     * Ticks the coordinators whose partitions this broker leads.
     *
     * <p>Does nothing until the broker is serving requests, because clients that cannot reach it would be timed out. It also does nothing
     * while the metadata may predate the broker's startup, because a coordinator would treat newer topics as missing.
     *
     * @return a future that completes when all ticks are done, and never fails. The broker need not wait for it, so a slow partition does
     *     not delay the others
     */
    public CompletableFuture<Void> tick() {
        if (!isServing.getAsBoolean() || !metadata.isFreshSinceStart()) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.allOf(leading().stream().map(Coordinator::tick).toArray(CompletableFuture<?>[]::new));
    }

    /** The coordinator for a key, if it is on this broker and can accept requests. */
    public Optional<C> find(String key) {
        return partitionOf(key).flatMap(this::leading);
    }

    /**
     * The coordinator for a key, for a request that a client sent to this broker.
     *
     * @throws RequestException {@code NOT_COORDINATOR}, including the coordinator's broker if known
     */
    public C require(String key) {
        return find(key)
                .orElseThrow(() -> new Failure(
                                ErrorCode.NOT_COORDINATOR,
                                "this broker is not the coordinator for " + describe(key)
                                        + ": look up the coordinator first",
                                leaderOf(key).flatMap(directory::broker))
                        .toException());
    }

    /** The coordinator of a partition that this broker leads. Throws {@code NOT_COORDINATOR} otherwise. */
    public C requirePartition(int partition) {
        return leading(partition)
                .orElseThrow(() -> new RequestException(
                        ErrorCode.NOT_COORDINATOR, "the leader of " + topic() + "-" + partition + " has changed"));
    }

    /** Notes requests and role changes. A minute after the last one, only timeouts of at least that length can be pending. */
    Activity activity() {
        return activity;
    }

    private Optional<C> leading(int partition) {
        activity.note();
        return hosted.find(topic(), partition)
                .filter(p -> p.replica().isLeader() && p.replica().hasBegun())
                .flatMap(this::coordinatorOf);
    }

    /** The broker that coordinates a key. Empty if the topic does not exist yet, or the key's partition has no known leader. */
    public Optional<BrokerId> leaderOf(String key) {
        return partitionOf(key).flatMap(partition -> directory.leader(topic(), partition));
    }

    /**
     * The broker that coordinates a key, for a client that is looking up where to send its requests.
     *
     * @throws RequestException {@code NO_LEADER} if no such broker is known
     */
    public BrokerInfo locate(String key) {
        return leaderOf(key)
                .flatMap(directory::broker)
                .orElseThrow(() -> new RequestException(
                        ErrorCode.NO_LEADER, describe(key) + " currently has no coordinator; try again"));
    }

    /** The coordinators whose partitions this broker leads. Some may still be replaying their logs. */
    public List<C> leading() {
        return hosted.ofInternalTopic(topic()).stream()
                .filter(p -> p.replica().isLeader())
                .flatMap(p -> coordinatorOf(p).stream())
                .toList();
    }

    /**
     * Merges the lists of all coordinators whose partitions this broker leads. Blocks.
     *
     * <p>Never returns a partial result, because the caller merges the lists of all brokers and assumes that an unlisted key does not
     * exist.
     *
     * @param list reads one coordinator's list from confirmed state; fails with {@code NOT_COORDINATOR} if it cannot
     * @throws RequestException {@code NO_LEADER} if a coordinator cannot confirm its list, or a partition has no leader
     * @throws CompletionException if a list fails for any other reason
     */
    public <T> List<T> listAll(Function<C, CompletableFuture<List<T>>> list) {
        List<T> all = list(leading(), list);
        directory.checkCoordinated(topic(), type.name());
        return all;
    }

    <T> List<T> list(List<C> coordinators, Function<C, CompletableFuture<List<T>>> list) {
        List<T> all = new ArrayList<>();
        for (C coordinator : coordinators) {
            try {
                all.addAll(list.apply(coordinator).join());
            } catch (CompletionException e) {
                if (!CoordinatorErrors.hasCode(e, ErrorCode.NOT_COORDINATOR)) {
                    throw e;
                }
                throw changing();
            }
        }
        return all;
    }

    RequestException changing() {
        return new RequestException(
                ErrorCode.NO_LEADER, "the coordinator for some " + name() + " is changing; try again");
    }

    /** The plural name of what is coordinated. */
    String name() {
        return type.name();
    }

    /** Drops closed partitions first, because a replica that is closed while it is the leader reports no role change. */
    ListingGaps gaps() {
        gaps.retainLed(partition -> hosted(partition).isPresent());
        return gaps;
    }

    /** The coordinator of a partition that is open on this broker, regardless of its role. */
    Optional<C> hosted(int partition) {
        return hosted.find(topic(), partition).flatMap(this::coordinatorOf);
    }

    /** Empty while the topic does not exist. */
    private Optional<Integer> partitionOf(String key) {
        return metadata.image()
                .topic(topic())
                .map(topic -> CoordinatorPartitioner.partitionFor(key, topic.partitionCount()));
    }

    private Optional<C> coordinatorOf(LocalPartition partition) {
        return partition instanceof CoordinatorPartition<?> coordinated
                ? Optional.of(type.coordinatorClass().cast(coordinated.coordinator()))
                : Optional.empty();
    }

    private String describe(String key) {
        return type.keyName() + " '" + Printable.text(key) + "'";
    }
}
