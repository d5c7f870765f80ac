package io.gokafka.broker.feature.share;

import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.KeyWaits;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.thread.WakeUp;
import io.gokafka.common.request.WriteShareStates.Outcome;
import io.gokafka.common.request.WriteShareStates.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One share group in one partition, for one leadership term and one epoch of the stored state. Connects a {@link SharePartition} to the
 * log, the stored state and the waiting fetches.
 *
 * <p>Threading: thread-safe. {@code reading} lets one fetch read at a time, so that fetches do not read the same batches. Only {@link
 * #acquire} and {@link #keyWaits} block.
 */
final class ShareQueue {
    /** A fetch that only finds offsets without records moves on to its other partitions after this many reads. */
    private static final int MAX_READS = 16;

    /** The longest that an active queue takes to learn of a reset or deletion, even without acknowledgements. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    private static final Duration IDLE = Duration.ofMinutes(5);

    private final ShareServices services;
    private final ShareState.Key key;
    private final long epoch;
    private final long term;
    private final LocalPartition hosted;
    private final StateWriter writer;
    private final Supplier<ShareGroupConfig> config;
    private final ShareGroupConfig configAtLoad;
    private final Dispatcher dispatcher;
    private final ReentrantLock reading = new ReentrantLock();

    /** Only the first is woken, and it wakes the next when it leaves, so one record does not wake all workers. */
    private final Queue<WakeUp> waiting = new ConcurrentLinkedQueue<>();

    private final Runnable wakeFirst = this::wakeFirst;
    private final BooleanSupplier isBusy = this::needsThisLeader;
    private final AtomicInteger deliveries = new AtomicInteger();

    /** The receipts' commands that are being stored. A queue that is reloaded in the same term does not fence them. */
    private final AtomicInteger unconfirmed = new AtomicInteger();

    private volatile long lastTurn;
    private volatile boolean closed;
    private volatile long lastUsed;
    private volatile long lastWritten;

    private ShareQueue(ShareServices services, LocalPartition hosted, ShareState state, StateWriter writer) {
        this.services = services;
        this.key = state.key();
        this.epoch = state.epoch();
        this.term = state.term();
        this.hosted = hosted;
        this.writer = writer;
        this.config = services.configOf(key.group(), hosted.name());
        this.configAtLoad = config.get();
        this.dispatcher = configAtLoad.isOrderedByKey()
                ? new KeyDispatcher(services, hosted, state, configAtLoad.isolation(), this::now)
                : new OffsetDispatcher(services, hosted, state, this::now);
        this.lastUsed = services.nanos();
        this.lastWritten = lastUsed;
    }

    /** Creates a queue from a state that has this leader's term. */
    static ShareQueue open(ShareServices services, LocalPartition hosted, ShareState state, StateWriter writer) {
        ShareQueue queue = new ShareQueue(services, hosted, state, writer);
        hosted.replica().highWatermark().call(queue.wakeFirst);
        hosted.replica().handoverGate().add(queue.isBusy);
        return queue;
    }

    ShareState.Key key() {
        return key;
    }

    long epoch() {
        return epoch;
    }

    LocalPartition hosted() {
        return hosted;
    }

    ShareGroupConfig config() {
        return config.get();
    }

    /** Permanently false once the term ends, the state is reset, or the queue is closed as idle. */
    boolean isOpen() {
        // A change of voters starts a new term under the same leader, which keeps its locks.
        if (!hosted.replica().hasLedSince(term)) {
            closed = true;
        }
        return !closed;
    }

    boolean isOrdered() {
        return configAtLoad.isOrderedByKey();
    }

    /** Whether the dispatcher no longer matches the settings. Such a queue delivers nothing, and is reloaded once all its locks are stored ones. */
    private boolean isOutdated(ShareGroupConfig present) {
        return present.isOrderedByKey() != isOrdered()
                || (isOrdered() && present.isolation() != configAtLoad.isolation());
    }

    void close() {
        closed = true;
        hosted.replica().highWatermark().forget(wakeFirst);
        hosted.replica().handoverGate().remove(isBusy);
        dispatcher.close();
        waiting.forEach(WakeUp::wake);
    }

    /** Reads the share partition under its lock. */
    <T> T inspect(Function<SharePartition, T> query) {
        return dispatcher.records().inspect(query);
    }

    private void update(Consumer<SharePartition> action) {
        dispatcher.records().update(action);
    }

    private SharePartition.Moment now() {
        return services.now(config.get());
    }

    /** Records that a member's fetch includes this queue, even if other queues fill the response. */
    void noteFetch(String member) {
        noteUse();
        dispatcher.fetches(member, now());
    }

    void noteUse() {
        lastUsed = services.nanos();
    }

    /** Counts a {@link JobDelivery} that begins or ends. */
    void countDelivery(int change) {
        deliveries.addAndGet(change);
        if (change > 0) {
            lastTurn = services.nextTurn();
        }
    }

    /** The queue with the lowest number has waited longest for a worker without a session. */
    long lastTurn() {
        return lastTurn;
    }

    /** Called on a Raft group's thread. */
    private boolean needsThisLeader() {
        return deliveries.get() > 0 || dispatcher.records().mayNeedThisLeader();
    }

    /**
     * Acquires records and adds them to a delivery, where they stay even if a later read fails.
     *
     * @param mayExceed whether to accept a first batch larger than {@code maxBytes}
     */
    void acquire(Delivery delivery, int maxBytes, boolean mayExceed) throws InterruptedException {
        delivery.claim().member().ifPresent(this::noteFetch);
        if (!hasWork(now())) {
            return;
        }
        reading.lockInterruptibly();
        try {
            boolean goesOn = true;
            for (int round = 0; goesOn && round < MAX_READS; round++) {
                goesOn = readOnce(delivery, maxBytes - delivery.bytes(), mayExceed && delivery.isEmpty(), round);
            }
        } finally {
            reading.unlock();
        }
        if (isOrdered() && delivery.isEmpty()) {
            var _ = store(
                    partition -> partition.expire(now())); // a key resumes once its deleted job is stored as finished
        }
    }

    private boolean readOnce(Delivery delivery, int maxBytes, boolean mayExceed, int round) {
        if (!isOpen() || delivery.claim().wanted() == 0 || (maxBytes <= 0 && !mayExceed)) {
            return false;
        }
        long logStart = hosted.reader().logStartOffset();
        try {
            return dispatcher.acquireSome(delivery, Math.max(0, maxBytes), mayExceed, round);
        } catch (RequestException e) {
            if (e.code() == ErrorCode.OFFSET_OUT_OF_RANGE
                    && logStart < hosted.reader().logStartOffset()) {
                return true; // deleted meanwhile
            }
            if (e.code() == ErrorCode.OVERLOADED || (e.code() == ErrorCode.STORAGE_ERROR && !delivery.isEmpty())) {
                // Memory or tiered storage is unavailable, so the member gets the records acquired so far.
                return false;
            }
            throw e;
        }
    }

    private boolean hasWork(SharePartition.Moment now) {
        return isOpen()
                && !isOutdated(now.config())
                && dispatcher.hasWork(now)
                && !hosted.replica().handoverGate().isClosing();
    }

    /** Empty for an unordered queue. May read the log once, because busy workers do not fetch. */
    Optional<KeyWaits> keyWaits() {
        if (isOutdated(config())) {
            return Optional.empty();
        }
        if (reading.tryLock()) {
            try {
                dispatcher.readAhead();
            } finally {
                reading.unlock();
            }
        }
        return dispatcher.keyWaits();
    }

    /** How long a fetch may sleep before there is work without a wake-up, in nanoseconds; 0 when there is work now. */
    long nanosUntilWork() {
        try {
            return nanosUntilRecords();
        } catch (RuntimeException e) {
            return 0; // the log is closed or corrupt, and the fetch that reads it reports why
        }
    }

    private long nanosUntilRecords() {
        long delayed = hosted.reader().nanosUntilDue();
        SharePartition.Moment now = now();
        if (!isOpen() || hasWork(now)) {
            return 0;
        }
        long paused = inspect(partition -> partition.nanosUntilDue(now));
        return Math.min(delayed, Math.max(1, paused));
    }

    /** How many offsets were deleted before they were finished, even if no member has fetched since. */
    long expired() {
        dispatcher.skipDeleted(now());
        return inspect(SharePartition::expired);
    }

    /** The nanoseconds since any member fetched or acknowledged; 0 while a fetch is waiting. */
    long nanosUnused() {
        return waiting.isEmpty() ? services.nanos() - lastUsed : 0;
    }

    void watch(WakeUp fetch) {
        waiting.add(fetch);
    }

    void unwatch(WakeUp fetch) {
        waiting.remove(fetch);
        wakeIfWork();
    }

    private void wakeIfWork() {
        if (!waiting.isEmpty() && nanosUntilWork() != Long.MAX_VALUE) {
            wakeFirst();
        }
    }

    private void wakeFirst() {
        WakeUp first = waiting.peek();
        if (first != null) {
            first.wake();
        }
    }

    /** See {@link SharePartition#giveBack}. */
    void giveBack(Claim claim) {
        update(partition -> partition.giveBack(claim.member().orElseThrow(), claim.acquired()));
        wakeIfWork();
    }

    /**
     * Applies acknowledgements.
     *
     * @return a future that completes once they are stored, with whether a write was needed. See {@link ShareAcknowledge.PartitionResult}
     *     for the errors
     */
    CompletableFuture<Boolean> acknowledge(String member, List<Acknowledgement> acknowledgements) {
        lastUsed = services.nanos();
        boolean isHandingOver = isOrdered() && hosted.replica().handoverGate().isClosing();
        CompletableFuture<Boolean> stored = store(
                partition -> partition.acknowledge(member, acknowledgements, isHandingOver, now()),
                // Only the renewed offsets are still locked.
                () -> acknowledgements.stream()
                        .map(each -> new KeyLines.Run(each.firstOffset(), each.lastOffset()))
                        .toList());
        if (stored.isDone()) {
            wakeIfWork(); // unseen records are available again without a write
        }
        return stored;
    }

    /** Stores the locks of receipts, or of a member in an ordered queue. Completes like {@link #acknowledge}. */
    CompletableFuture<Boolean> storeLocks(Claim claim) {
        return store(
                partition -> partition.expire(now()),
                () -> claim.acquired().stream()
                        .map(each -> new KeyLines.Run(each.firstOffset(), each.lastOffset()))
                        .toList());
    }

    /** Sets a stored lock to its final length. Returns false if the receipt no longer holds the job. */
    boolean startLock(Receipt receipt, Duration lock) {
        return inspect(partition ->
                partition.locks().restart(receipt.offset(), receipt.generation(), services.nanos() + lock.toNanos()));
    }

    /**
     * Applies commands. The future returns each one's failure once the stored state confirms it, because even a rejection or a harmless
     * repeat must not come from a deposed leader or an old epoch. It fails like {@link #acknowledge}.
     */
    CompletableFuture<List<Optional<Failure>>> apply(List<ReceiptCommand> commands) {
        List<Optional<Failure>> outcomes = new ArrayList<>();
        CompletableFuture<Boolean> stored = inspect(partition -> {
            if (closed) {
                return CompletableFuture.failedFuture(
                        new RequestException(ErrorCode.UNAVAILABLE, "the queue is being reloaded; try again"));
            }
            unconfirmed.incrementAndGet();
            ReceiptDecision decision = new ReceiptDecision(partition, dispatcher, epoch, now());
            commands.forEach(command -> outcomes.add(decision.apply(command)));
            return send(new PendingWrite(decision.change(), dispatcher.toStore(decision::extended), partition))
                    .whenComplete((_, _) -> unconfirmed.decrementAndGet());
        });
        return stored.thenApply(_ -> outcomes);
    }

    /** The paced members with locks that {@link LockKeeper} must decide on. */
    List<String> overdueMembers() {
        return inspect(partition -> partition.locks().overdue(services.nanos()).stream()
                .flatMap(span -> span.value().holder() instanceof Holder.Member member && member.isPaced()
                        ? Stream.of(member.id())
                        : Stream.empty())
                .toList());
    }

    /** Prolongs or releases the overdue locks of some members. Those without a workload have left the group. */
    void decideOverdue(Set<String> members, Map<String, LockAllowance.Workload> live) {
        List<KeyLines.Run> prolonged = new ArrayList<>();
        var _ = store(partition -> LockAllowance.apply(partition, members, live, prolonged, now()), () -> prolonged);
    }

    /**
     * See {@link SharePartition#releaseAll}. Completes like {@link #acknowledge}.
     *
     * @param mayStillWork whether only the member's connection has closed, in which case an ordered queue keeps the locks
     */
    CompletableFuture<Boolean> releaseAll(String member, boolean mayStillWork) {
        dispatcher.left(member);
        return mayStillWork && isOrdered()
                ? CompletableFuture.completedFuture(false)
                : store(partition -> partition.releaseAll(member, now()));
    }

    /** See {@link SharePartition#archive}. Completes like {@link #acknowledge}. */
    CompletableFuture<Boolean> archive(List<Range> written) {
        return store(partition -> partition.archive(written));
    }

    /** See {@link SharePartition#drop}. Completes like {@link #acknowledge}. */
    CompletableFuture<Boolean> drop(List<Range> dead) {
        return store(partition -> partition.drop(dead));
    }

    /** Completes if the stored state still has this queue's epoch and term, and otherwise closes the queue. */
    CompletableFuture<Boolean> verify() {
        lastUsed = services.nanos();
        return send(inspect(partition -> new PendingWrite(new SharePartition.Change(List.of()), List.of(), partition)));
    }

    private CompletableFuture<Boolean> store(Function<SharePartition, SharePartition.Change> decide) {
        return store(decide, List::of);
    }

    private CompletableFuture<Boolean> store(
            Function<SharePartition, SharePartition.Change> decide, Supplier<List<KeyLines.Run>> held) {
        PendingWrite storing =
                inspect(partition -> new PendingWrite(decide.apply(partition), dispatcher.toStore(held), partition));
        if (storing.write.ranges().isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> response = send(storing);
        wakeIfWork(); // locks are free for new records
        return response;
    }

    private CompletableFuture<Boolean> send(PendingWrite storing) {
        lastWritten = services.nanos();
        writer.add(storing);
        return storing.response;
    }

    /** Expires locks, and closes the queue if it is obsolete or idle. Does not block. */
    void tick() {
        long nanos = services.nanos();
        update(partition -> {
            if (!isOpen()
                    || (isOutdated(config()) && !needsThisLeader() && unconfirmed.get() == 0)
                    || (partition.isSettled() && nanos - lastUsed > IDLE.toNanos())) {
                close();
            }
        });
        if (closed) {
            return;
        }
        var _ = store(partition -> partition.expire(now()));
        if (lastUsed - lastWritten > CHECK_INTERVAL.toNanos()) {
            var _ = verify();
        }
        if (!waiting.isEmpty() && nanosUntilWork() == 0) {
            wakeFirst(); // a setting or a limit has changed
        }
    }

    /** A change that is being written. Created under the lock. */
    private final class PendingWrite implements StateWriter.Pending {
        private final SharePartition.Change change;
        private final Write write;
        private final CompletableFuture<Boolean> response = new CompletableFuture<>();

        PendingWrite(SharePartition.Change change, List<Range> locks, SharePartition partition) {
            this.change = change;
            this.write = new Write(
                    key,
                    epoch,
                    term,
                    locks.isEmpty()
                            ? change.ranges()
                            : Stream.concat(change.ranges().stream(), locks.stream())
                                    .toList(),
                    partition.retried(),
                    partition.dead(),
                    partition.dropped(),
                    partition.expired());
        }

        @Override
        public Write write() {
            return write;
        }

        @Override
        public void settled(Outcome outcome) {
            switch (outcome) {
                case STORED -> {
                    dispatcher.stored(change);
                    response.complete(true);
                    wakeIfWork();
                }
                case FENCED_TERM ->
                    fenced(
                            ErrorCode.INDETERMINATE,
                            "another broker now leads the partition; the change may or may not have been stored");
                case FENCED_EPOCH ->
                    fenced(ErrorCode.FENCED_STATE_EPOCH, "the share group's offsets were reset or deleted");
            }
        }

        private void fenced(ErrorCode code, String message) {
            close();
            response.completeExceptionally(new RequestException(code, message));
        }

        @Override
        public void late(Failure why) {
            response.completeExceptionally(new RequestException(
                    ErrorCode.INDETERMINATE, "the share coordinator did not confirm the change: " + why.message()));
        }

        @Override
        public boolean isWanted() {
            return isOpen() && !(change.isEmpty() && response.isDone());
        }
    }
}
