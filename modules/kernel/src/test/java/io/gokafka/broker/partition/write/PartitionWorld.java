package io.gokafka.broker.partition.write;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.fake.FakeConsensus;
import io.gokafka.broker.fake.FakeFreeSpace;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.partition.replica.Background;
import io.gokafka.broker.partition.state.TableBudget;
import io.gokafka.broker.tier.TieredReads;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.storage.Batches;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Assertions;

/** One partition over a disk in memory and a group in the hands of the test. */
public final class PartitionWorld implements AutoCloseable {
    static final BrokerId SELF = new BrokerId("self");
    public static final BrokerId OTHER = new BrokerId("other");
    static final int MAX_BATCH = 1000;
    public static final Duration LONG = Duration.ofSeconds(20);
    private static final TopicConfig DEFAULTS =
            TopicConfig.defaults(LogConfig.DEFAULT, MAX_BATCH, TopicConfig.Retention.DEFAULT);
    private static final LogId LOG = new LogId("topic-0");

    private static final Duration FORGOTTEN_AFTER = Duration.ofDays(1);

    private final Supplier<Storage> disk;
    private final boolean leads;
    private volatile Instant now = Instant.ofEpochMilli(TestBatches.TIME);
    private volatile Set<BrokerId> reachable = Set.of(SELF, OTHER);
    private volatile boolean skipsPauses;
    private volatile BrokerClock clock = () -> now;
    public final FakeFreeSpace freeSpace = new FakeFreeSpace();
    private final PartitionServices services;
    private TopicConfig config = DEFAULTS;
    private boolean isCopy;
    private Storage storage;
    private Partition partition;
    private FakeGroup group;

    public PartitionWorld() {
        this(true);
    }

    PartitionWorld(boolean leads) {
        this(leads, new MemoryDisk()::open);
    }

    /** On another disk, of which each start opens the storage anew. */
    public PartitionWorld(boolean leads, Supplier<Storage> disk) {
        this(leads, disk, TransactionCheck.NONE);
    }

    /** As leader, with a coordinator of transactions. */
    public PartitionWorld(TransactionCheck transactions) {
        this(true, new MemoryDisk()::open, transactions);
    }

    /** The same on a broker whose tables are bounded. */
    public PartitionWorld(TransactionCheck transactions, TableBudget tables) {
        this(true, new MemoryDisk()::open, transactions, tables);
    }

    /** See {@link RetentionHolds#maxAgeMillis}. */
    public volatile OptionalLong heldUpTo = OptionalLong.empty();

    private PartitionWorld(boolean leads, Supplier<Storage> disk, TransactionCheck transactions) {
        this(leads, disk, transactions, TableBudget.unbounded());
    }

    private PartitionWorld(boolean leads, Supplier<Storage> disk, TransactionCheck transactions, TableBudget tables) {
        this(leads, disk, transactions, tables, AppendCheck.NONE);
    }

    private PartitionWorld(
            boolean leads,
            Supplier<Storage> disk,
            TransactionCheck transactions,
            TableBudget tables,
            AppendCheck schemas) {
        this.services = new PartitionServices(
                new ChosenClock(),
                () -> reachable,
                () -> FORGOTTEN_AFTER,
                new Hurried(),
                freeSpace,
                transactions,
                tables,
                schemas,
                AppendGate.OPEN,
                TieredReads.NONE,
                _ -> heldUpTo);
        this.disk = disk;
        this.leads = leads;
        this.storage = disk.get();
        this.partition = create();
        this.group = open(leads);
    }

    /** As leader, on a broker with a schema registry. */
    static PartitionWorld checkedBy(AppendCheck schemas) {
        return new PartitionWorld(
                true, new MemoryDisk()::open, TransactionCheck.NONE, TableBudget.unbounded(), schemas);
    }

    /** The same as a partition that the metadata calls a copy. */
    static PartitionWorld ofCopy() {
        PartitionWorld world = new PartitionWorld();
        world.restart(true);
        return world;
    }

    /** A restart, after which the metadata calls the partition a copy, or does not. */
    void restart(boolean asCopy) {
        isCopy = asCopy;
        restart();
    }

    private Partition create() {
        if (isCopy) {
            return Partition.createCopy(new TopicPartition("topic", 0), LOG, storage, config, services);
        }
        return Partition.create(new TopicPartition("topic", 0), LOG, storage, config, services);
    }

    private FakeGroup open(boolean asLeader) {
        FakeConsensus consensus = new FakeConsensus(SELF, asLeader);
        partition.replica().open(consensus, List.of(SELF, OTHER), () -> true, () -> 0);
        return consensus.group(LOG);
    }

    public Partition partition() {
        return partition;
    }

    public FakeGroup group() {
        return group;
    }

    /** The partition is closed and opened again, as by another start of the broker. */
    public void restart() {
        partition.close();
        storage.close();
        storage = disk.get();
        partition = create();
        group = open(leads);
    }

    /** The topic gets these settings, and no others. */
    public void configure(Map<String, String> settings) {
        config = TopicConfig.of(settings, DEFAULTS);
        partition.reconfigure(config);
    }

    /** The partition goes by this clock instead of {@link #now}. */
    public void goBy(BrokerClock chosen) {
        clock = chosen;
    }

    private final class ChosenClock implements BrokerClock {
        @Override
        public Instant instant() {
            return clock.instant();
        }

        @Override
        public long millisAfterJump() {
            return clock.millisAfterJump();
        }

        @Override
        public long reachedMillis() {
            return clock.reachedMillis();
        }
    }

    public long now() {
        return now.toEpochMilli();
    }

    public void advance(Duration by) {
        now = now.plus(by);
    }

    void reachable(Set<BrokerId> brokers) {
        reachable = brokers;
    }

    /** The batch at an offset, as it is in the log. */
    public RecordBatch stored(long offset) {
        return Batches.in(partition.replica().log().read(offset, Long.MAX_VALUE, 1))
                .getFirst();
    }

    public CompletableFuture<Produce.Result> send(RecordBatch batch) {
        return send(batch, Acks.ALL, LONG);
    }

    public CompletableFuture<Produce.Result> send(RecordBatch batch, Acks acks, Duration timeout) {
        return partition.writer().produce(batch, acks, timeout);
    }

    public long produced(RecordBatch batch) {
        return Await.result(send(batch)).baseOffset();
    }

    /** The code with which producing is refused, at once or later. */
    public ErrorCode refusal(RecordBatch batch) {
        try {
            return Assertions.assertInstanceOf(RequestException.class, Await.failure(send(batch)))
                    .code();
        } catch (RequestException refused) {
            return refused.code();
        }
    }

    /** The code with which producing is refused for the moment, without the pause before the refusal. */
    public ErrorCode postponement(RecordBatch batch) {
        return postponement(() -> send(batch, Acks.ALL, LONG));
    }

    /** The same for a request that waits {@link #LONG}. With a short wait, the request's deadline would race the pause. */
    ErrorCode postponement(Supplier<CompletableFuture<?>> request) {
        skipsPauses = true;
        try {
            return Assertions.assertInstanceOf(RequestException.class, Await.failure(request.get()))
                    .code();
        } finally {
            skipsPauses = false;
        }
    }

    /** The system's threads and time, except that pauses can be skipped. */
    private final class Hurried implements Background {
        private final Background real = Background.threads();

        @Override
        public void run(String name, Runnable task) {
            real.run(name, task);
        }

        @Override
        public <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, Duration atMost) {
            return real.orTimeout(future, skipsPauses && atMost.equals(SequenceGaps.PAUSE) ? Duration.ZERO : atMost);
        }
    }

    public List<String> values() {
        LogSlice slice = partition.replica().log().read(start(), Long.MAX_VALUE, Integer.MAX_VALUE);
        return Batches.in(slice).stream()
                .filter(b -> !b.isControl())
                .flatMap(b -> b.records().stream())
                .map(r -> String.valueOf(r.valueText()))
                .toList();
    }

    long start() {
        return partition.replica().log().bounds().startOffset();
    }

    @Override
    public void close() {
        partition.close();
        storage.close();
    }
}
