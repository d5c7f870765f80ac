package io.gokafka.broker.feature.share;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.feature.contract.SourcePositions;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.request.ScheduleTargets;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** What the parts of the share feature on one broker have in common. Thread-safe. */
final class ShareServices {
    /** A queue with this many ranges acquires no new records. */
    static final int MAX_RANGES = 10_000;

    /** While the broker's queues have more ranges than this in total, each is limited to {@link #FEW_RANGES}. */
    private static final long MAX_RANGES_PER_BROKER = Math.min(500_000, MemoryAccount.HEAP.partOfHeap(1024));

    private static final int FEW_RANGES = 50;

    /**
     * A coordinator cannot reject an acknowledgement, so {@link #FEW_RANGES} also applies while the stored states exceed this multiple of
     * their limit.
     */
    private static final double MAX_STORED_RATIO = 2;

    private final Kernel kernel;
    private final ShareSettings settings;
    private final CoordinatorClock clock;
    private final CoordinatorClient calls;
    private final StateBudget stored;
    private final SourcePositions sources;
    private final MemoryBudget reads = MemoryAccount.HEAP.pooled("share-fetches", MemoryAccount.HEAP.partOfHeap(16));
    private final OrderingMemory ordering = new OrderingMemory(MemoryAccount.HEAP);
    private final ScheduleTargets targets = new ScheduleTargets();
    private final AtomicLong turns = new AtomicLong();
    private volatile int maxRanges = MAX_RANGES;

    ShareServices(
            Kernel kernel,
            ShareSettings settings,
            CoordinatorClock clock,
            CoordinatorClient calls,
            StateBudget stored,
            SourcePositions sources) {
        this.sources = sources;
        this.stored = stored;
        this.kernel = kernel;
        this.settings = settings;
        this.clock = clock;
        this.calls = calls;
    }

    Kernel kernel() {
        return kernel;
    }

    ShareSettings settings() {
        return settings;
    }

    CoordinatorClock clock() {
        return clock;
    }

    CoordinatorClient calls() {
        return calls;
    }

    /** The budget for batches that queues inspect. It is never held while waiting for a client. */
    MemoryBudget reads() {
        return reads;
    }

    OrderingMemory ordering() {
        return ordering;
    }

    ClusterImage image() {
        return kernel.metadata().image();
    }

    long nanos() {
        return clock.nanos().getAsLong();
    }

    Failure failureOf(Throwable fault) {
        return kernel.failures().toRequestException(fault).failure();
    }

    interface Work<T> {
        T run() throws InterruptedException;
    }

    /** The work is never interrupted, because members must stay out of the group until a reset has finished. */
    <T> CompletableFuture<T> inBackground(Work<T> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        Thread.ofVirtual().name("share-offsets").start(() -> {
            try {
                done.complete(work.run());
            } catch (InterruptedException | RuntimeException e) {
                done.completeExceptionally(failureOf(e).toException());
            }
        });
        return done;
    }

    SharePartition.Moment now(ShareGroupConfig config) {
        return new SharePartition.Moment(config, nanos(), clock.millis(), maxRanges);
    }

    /**
     * The moment to compare a state's due times with. Its wall-clock time has certainly been reached, so no lock ends early.
     *
     * @throws RequestException {@code UNAVAILABLE} if the state may have locks and this broker does not know the time yet
     */
    SharePartition.Moment loading(ShareState state, ShareGroupConfig config) {
        long reached = BrokerClock.of(clock.wall()).reachedMillis();
        if (reached != BrokerClock.UNKNOWN) {
            return new SharePartition.Moment(config, nanos(), reached, maxRanges);
        }
        if (state.ranges().stream()
                .anyMatch(range -> range.isLocked() || (config.isOrderedByKey() && range.dueTime() != 0))) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, "this broker has not compared its clock with the others yet; try again");
        }
        return now(config);
    }

    /** Records the total number of ranges in all queues. */
    void countRanges(long ranges) {
        maxRanges = ranges > MAX_RANGES_PER_BROKER || stored.usedRatio() > MAX_STORED_RATIO ? FEW_RANGES : MAX_RANGES;
    }

    /** A group's current settings, which are only parsed again when they change. */
    Supplier<ShareGroupConfig> configOf(String group) {
        record Parsed(Map<String, String> own, ShareGroupConfig config) {}
        AtomicReference<Parsed> last = new AtomicReference<>(new Parsed(Map.of(), settings.configOf(Map.of())));
        return () -> {
            Map<String, String> own = image().groupConfigs().getOrDefault(group, Map.of());
            Parsed parsed = Objects.requireNonNull(last.get());
            if (!parsed.own().equals(own)) {
                parsed = new Parsed(own, settings.configOf(own));
                last.set(parsed);
            }
            return parsed.config();
        };
    }

    /** A group's settings for one partition, whose topic may require a stricter isolation level. */
    Supplier<ShareGroupConfig> configOf(String group, TopicPartition partition) {
        Supplier<ShareGroupConfig> ofGroup = configOf(group);
        return () -> {
            ShareGroupConfig config = ofGroup.get();
            return config.withIsolation(targets.isolation(image(), partition.topic(), config.isolation()));
        };
    }

    /**
     * The partition, if this broker leads it and knows all its committed records.
     *
     * @throws RequestException {@code UNKNOWN_TOPIC_ID}, {@code NOT_LEADER} or {@code NO_LEADER}
     */
    LocalPartition led(UUID topicId, int partition) {
        ClusterImage.Topic topic = image().topic(topicId).orElseThrow(() -> unknownTopic(topicId));
        image().refuseIfNotServed(topic);
        Optional<? extends LocalPartition> here =
                kernel.hosted().find(new ClusterImage.PartitionKey(topicId, partition));
        if (here.isPresent()
                && here.get().replica().isLeaderReady()
                && here.get().replica().hasBegun()) {
            return here.get();
        }
        Optional<BrokerId> leader =
                kernel.directory().leader(topic.name(), partition).filter(id -> !id.equals(kernel.self()));
        throw kernel.failures().toRequestException(new ConsensusException.NotLeader(leader));
    }

    /** Whether this broker is the partition's leader, though perhaps not ready yet. */
    boolean leads(UUID topicId, int partition) {
        return kernel.hosted()
                .find(new ClusterImage.PartitionKey(topicId, partition))
                .filter(here -> here.replica().isLeader())
                .isPresent();
    }

    /** A number that is higher than all earlier ones. */
    long nextTurn() {
        return turns.incrementAndGet();
    }

    /** Blocks briefly. Throws {@code OVERLOADED} while a link may still copy the group's position in a partition. */
    void confirmNoSourcePosition(ClusterImage image, String group, TopicPartition partition)
            throws InterruptedException {
        var _ = kernel.caller().committed(sources.confirmNone(image, GroupType.SHARE, group, List.of(partition)));
    }

    static RequestException unknownTopic(UUID id) {
        return new RequestException(ErrorCode.UNKNOWN_TOPIC_ID, "unknown topic ID " + id);
    }

    /** Looks up a topic by name. Throws {@code UNKNOWN_TOPIC}. */
    ClusterImage.Topic topic(String name) {
        return image().topic(name)
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_TOPIC, "topic '" + Printable.text(name) + "' does not exist"));
    }

    /** The key of a group's state; throws {@code UNKNOWN_PARTITION}. */
    static ShareState.Key key(String group, ClusterImage.Topic topic, int partition) {
        if (partition < 0 || partition >= topic.partitionCount()) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_PARTITION,
                    "topic '" + topic.name() + "' has no partition " + partition + " (valid range: 0 to "
                            + (topic.partitionCount() - 1) + ")");
        }
        return new ShareState.Key(group, topic.id(), partition);
    }

    /** The budget of the stored states. */
    StateBudget stored() {
        return stored;
    }
}
