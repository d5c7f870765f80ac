package io.gokafka.broker.partition;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DescribeProducers;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.compaction.CompactionRate;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.partition.read.TierReader;
import io.gokafka.broker.partition.replica.Deadlines;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.partition.state.ObservedLog;
import io.gokafka.broker.partition.state.ProducerBudget;
import io.gokafka.broker.partition.state.SnapshotSaver;
import io.gokafka.broker.partition.state.StateTracker;
import io.gokafka.broker.partition.state.TableBudget;
import io.gokafka.broker.partition.write.CopiedBatch;
import io.gokafka.broker.partition.write.CopyWriter;
import io.gokafka.broker.partition.write.PartitionServices;
import io.gokafka.broker.partition.write.PartitionWriter;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.common.storage.SimpleReplicaStore;
import io.gokafka.common.topic.KeyStamp;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * One partition of a topic on this broker.
 *
 * <p>Lifecycle: {@link #create}, {@link Replica#open}, {@link #close}. Threading: safe for use by several threads.
 */
public final class Partition implements HostedPartition, TopicLog {

    private final TopicPartition name;
    private final Replica replica;
    private final StateTracker tracker;
    private final PartitionServices services;
    private final PartitionWriter writer;
    private final PartitionReader reader;
    private final RecordDeletion deletion;
    private final LogTrim trim;
    private final LogSuffix suffix = new LogSuffix();
    private final Compaction compaction;
    private final CopyWriter copy;
    private final LogPins pins;
    private final PartitionTier tier;
    private volatile TopicConfig config;

    private Partition(
            TopicPartition name,
            Observation observed,
            TopicConfig config,
            PartitionServices services,
            boolean canCompact) {
        this.name = name;
        this.replica = observed.replica;
        this.tracker = observed.tracker;
        this.services = services;
        this.config = config;
        this.trim = observed.trim;
        this.pins = observed.pins;
        this.copy = new CopyWriter(name, replica, tracker, services);
        this.writer = new PartitionWriter(name, replica, tracker, services, () -> this.config, copy);
        this.reader = new PartitionReader(
                replica,
                tracker,
                services.clock(),
                new TierReader(replica, tracker, services.tiers(), name.partition()));
        this.reader.setTiering(config.tiering().isOn());
        this.reader.delayBy(config.timestamps().deliveryDelayMillis());
        this.deletion = new RecordDeletion(replica, tracker, services);
        this.tier = new PartitionTier(replica, tracker, reader, deletion, trim, services.clock());
        this.compaction = new Compaction(replica, tracker, services, canCompact, this::dueOffset, pins);
    }

    /**
     * Opens the store of a partition that clients produce to.
     *
     * @param config the topic's settings
     * @param services the broker's services for partitions
     */
    public static Partition create(
            TopicPartition name, LogId id, Storage storage, TopicConfig config, PartitionServices services) {
        ReplicaStore store = storage.open(id, config.effectiveLog());
        TableBudget.Share budget = services.tables().share(name.topic());
        try {
            Observation observation = Observation.of(id, store, config, services, budget);
            observation.replica.addListener(observation.tracker);
            Partition partition = new Partition(name, observation, config, services, storage.canCompact());
            store.log()
                    .expectDrops(() -> ExpiringEntries.below(
                            store.log(), partition.config, services.clock().millis()));
            return partition;
        } catch (RuntimeException e) {
            budget.close();
            store.close();
            throw e;
        }
    }

    /** Opens the store of a partition that the metadata marks as a copy. It is read-only until a promotion is committed in its log. */
    public static Partition createCopy(
            TopicPartition name, LogId id, Storage storage, TopicConfig config, PartitionServices services) {
        Partition partition = create(name, id, storage, config, services);
        partition.tracker.copy().declareCopy();
        return partition;
    }

    /** Wires up the replica, the tracker that observes its log, and the log's trimming, which refer to each other. */
    private record Observation(Replica replica, StateTracker tracker, LogTrim trim, LogPins pins) {
        static Observation of(
                LogId id,
                ReplicaStore store,
                TopicConfig config,
                PartitionServices services,
                TableBudget.Share budget) {
            Observation[] made = new Observation[1];
            SnapshotSaver saver = new SnapshotSaver(
                    (index, image) -> made[0].replica.saveSnapshot(index, image),
                    () -> made[0].trim.run(),
                    services.background());
            StateTracker tracker = new StateTracker(store.log(), store.snapshots(), services.clock(), saver, budget);
            Replica replica = Replica.create(
                    id,
                    SimpleReplicaStore.withLog(
                            store, new ObservedLog(new RollingLog(store.log(), config.effectiveLog()), tracker)),
                    services.freeSpace());
            replica.setUnsaved(tracker.unsaved());
            tracker.setLiveWhen(replica::hasCaughtUp);
            LogPins pins = new LogPins(services.freeSpace());
            made[0] = new Observation(replica, tracker, new LogTrim(replica, tracker, pins), pins);
            return made[0];
        }
    }

    @Override
    public TopicPartition name() {
        return name;
    }

    @Override
    public Replica replica() {
        return replica;
    }

    /** Makes new records continue at or above an offset, because a topic that a restore has replaced used the lower ones. */
    public void skipBelow(long offset) {
        writer.skipBelow(offset);
        reader.skipBelow(offset);
    }

    /** The writer, for produce requests. */
    public PartitionWriter writer() {
        return writer;
    }

    @Override
    public CopyWriter copy() {
        return copy;
    }

    @Override
    public PartitionTier tier() {
        return tier;
    }

    @Override
    public boolean isTiered() {
        return config.tiering().isOn() || !tracker.tier().isEmpty();
    }

    @Override
    public CompletableFuture<KeyStamp.Lookup> sealKeys(long id, int partitions) {
        return writer.sealKeys(id, partitions);
    }

    @Override
    public LogPin pin() {
        LogPin pin =
                new LogPin(replica, tracker, compaction, pins, Math.min(config.maxBatchBytes(), CopiedBatch.MAX_BYTES));
        pins.add(pin);
        return pin;
    }

    /** Whether a {@link LogPin} needs this replica, even if the partition's group does not. */
    public boolean isKeptByPin() {
        return pins.keepLog() && replica.takesPart();
    }

    /** Like {@link #tombstonesBelow}, but includes marks that a new leader does not yet know to be committed. */
    public long purgedBelow() {
        return tracker.compactionHistory().mark().tombstonesBelow();
    }

    @Override
    public long tombstonesBelow() {
        return tracker.compactionMark().tombstonesBelow();
    }

    @Override
    public TopicConfig config() {
        return config;
    }

    @Override
    public PartitionReader reader() {
        return reader;
    }

    @Override
    public void reconfigure(TopicConfig newConfig) {
        config = newConfig;
        reader.setTiering(newConfig.tiering().isOn());
        reader.delayBy(newConfig.timestamps().deliveryDelayMillis());
        replica.log().reconfigure(newConfig.effectiveLog());
    }

    @Override
    public CompletableFuture<Void> endTransaction(TransactionMarker marker) {
        return copy.isReadOnly() ? copy.skipMarker(marker) : writer.endTransaction(marker);
    }

    @Override
    public List<DescribeProducers.Producer> openTransactions() {
        return tracker.hasOpenTransaction()
                ? producers().stream().filter(p -> p.transactionStart() >= 0).toList()
                : List.of();
    }

    /** The idempotent producers that the partition remembers. */
    public List<DescribeProducers.Producer> producers() {
        return tracker.producers().describe();
    }

    /**
     * Deletes the records below an offset, on the leader. {@link DeleteRecords} lists the errors.
     *
     * @throws RequestException {@code UNSUPPORTED} when the topic is only compacted, because its readers rely on the latest record of each key
     */
    public CompletableFuture<DeleteRecords.Result> deleteRecords(long offset, Duration timeout) {
        if (copy.isReadOnly()) {
            return Deadlines.indeterminateAfter(
                    copy.refuse("records cannot be deleted"), timeout, services.background());
        }
        if (config.cleanup() == TopicConfig.Cleanup.COMPACT) {
            throw new RequestException(
                    ErrorCode.UNSUPPORTED,
                    "cannot delete records from topic '" + name.topic() + "' because its cleanup.policy is "
                            + config.cleanup().text() + "; set it to compact,delete to allow this");
        }
        return deletion.deleteBelow(offset, timeout).thenApply(DeleteRecords.Result::new);
    }

    /**
     * Periodic maintenance; may block. The leader enforces retention and proposes compaction. Every replica frees deleted records and
     * expires idle producers.
     */
    public void maintain() {
        writer.refusals().expire(services.clock().millis());
        tracker.forgetSilent(services.clock().reachedMillis(), producerExpiration());
        TopicConfig topic = config;
        long due = dueOffset(); // on followers too, so that a new leader knows which records were due already
        expiry(topic, due).ifPresent(expiry -> deletion.enforce(expiry, 0));
        if (tracker.tier().isEmpty()) { // a topic that was tiered may be compacted before its objects are unlisted
            compaction.decide(name.topic(), topic);
        }
        compaction.shedAborted(() -> config.effectiveLog());
        trim.run();
    }

    @Override
    public Optional<Expiry> expiry() {
        return expiry(config, dueOffset());
    }

    private Optional<Expiry> expiry(TopicConfig topic, long due) {
        // A copy starts where its source starts.
        if (!replica.isLeader() || !topic.cleanup().deletes() || copy.isReadOnly()) {
            return Optional.empty();
        }
        boolean isFull = services.gate().checkOf(name.topic()).isPresent();
        return Optional.of(deletion.expiry(topic, due, isFull, services.holds().maxAgeMillis(name.topic())));
    }

    @Override
    public void deleteExpired(long below) {
        expiry().ifPresent(expiry -> deletion.enforce(expiry, below));
    }

    /** On the leader, the offset below which retention or a client has requested deletion, whether or not that is committed yet. */
    public long deletableBelow() {
        return deletion.deletableBelow();
    }

    /**
     * Frees the committed records below the leader's {@link #deletableBelow}; may block. A follower with a full disk needs this, because
     * the deletion entry comes after records that it has no room to append.
     */
    public void freeBelow(long offset) {
        trim.allow(offset);
        trim.run();
    }

    @Override
    public boolean isBlockedByFullDisks() {
        return config.tiering().isOn() && replica.lacksRoomToCommit(services.reachable());
    }

    /**
     * The size of the entries that a voter is missing, if this leader uploads and {@linkplain #isBlockedByFullDisks is blocked}; otherwise
     * 0. May block.
     */
    public long blockingBytes(BrokerId voter) {
        if (!config.tiering().uploads() || !isBlockedByFullDisks()) {
            return 0;
        }
        return replica.status()
                .filter(status ->
                        status.voters().contains(voter) && status.matchIndex().containsKey(voter))
                .map(status -> suffix.bytesAfter(
                        replica.log(), status.role().term(), status.matchIndex().getOrDefault(voter, 0L)))
                .orElse(0L);
    }

    /**
     * The size of the closed segments that uploading could free on a full disk. Open transactions and delayed records keep data on disk.
     */
    public long freeableBytes() {
        if (!config.tiering().uploads() || dueOffset() < reader.highWatermark()) {
            return 0;
        }
        long stable = reader.lastStableOffset();
        return replica.log().segments().stream()
                .filter(segment -> !segment.active() && segment.nextOffset() <= stable)
                .mapToLong(LogSegment::sizeInBytes)
                .sum();
    }

    /** The offset up to which records are committed, and are not held back by the topic's delay. */
    private long dueOffset() {
        return reader.end(Isolation.READ_UNCOMMITTED);
    }

    private Duration producerExpiration() {
        Duration usual = services.producerExpiration().get();
        boolean isShort =
                tracker.budget().producers().isHalfFull() && usual.compareTo(ProducerBudget.SHORT_EXPIRATION) > 0;
        return isShort ? ProducerBudget.SHORT_EXPIRATION : usual;
    }

    /** The bytes of this replica's log that can be compacted now; 0 when there is nothing to do. */
    public long compactionBacklog() {
        return compaction.backlog();
    }

    /**
     * Runs one round of compaction, and returns whether another is needed. May take a long time.
     *
     * @param keyBytes the memory budget for keys
     * @param stopped ends the round early when it returns true
     * @throws io.gokafka.api.storage.StorageException if the round fails; no data is lost
     */
    public boolean compact(long keyBytes, BooleanSupplier stopped) {
        return compact(keyBytes, CompactionRate.unlimited(), stopped);
    }

    /** Like {@link #compact(long, BooleanSupplier)}, with throttled I/O. */
    public boolean compact(long keyBytes, CompactionRate rate, BooleanSupplier stopped) {
        return compaction.clean(keyBytes, config.log().segmentBytes(), rate, stopped);
    }

    /** Saves the partition's state for the next start, and closes the replica. */
    @Override
    public void close() {
        compaction.close();
        try {
            tracker.saveAtClose(replica.commitIndex());
        } finally {
            try {
                replica.close();
            } finally {
                tracker.release();
                writer.refusals().close();
            }
        }
    }
}
