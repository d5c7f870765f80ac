package io.gokafka.broker.feature.share;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.Holdings;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.thread.Activity;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.request.OpenShareState;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * The queues that this broker leads. A queue is loaded from its stored state at its first use in a term.
 *
 * <p>Threading: thread-safe; does not block. Each load has a virtual thread.
 */
final class ShareQueues {
    static final long MAX_QUEUES = Math.min(20_000, MemoryAccount.HEAP.partOfHeap(24 << 10));

    /** After a failover many queues are loaded at once. */
    private static final int MAX_LOADS = 64;

    private static final Logger LOG = System.getLogger(ShareQueues.class.getName());

    private final ShareServices services;
    private final FairShare fair;
    private final Holdings queuesByGroup = new Holdings();
    private final Map<ShareState.Key, CompletableFuture<ShareQueue>> queues = new ConcurrentHashMap<>();
    private final Map<Integer, StateWriter> writers = new ConcurrentHashMap<>();
    private final Semaphore loads = new Semaphore(MAX_LOADS);
    private final Activity activity = new Activity(System::nanoTime);

    ShareQueues(ShareServices services, FairShare fair) {
        this.fair = fair;
        this.services = services;
    }

    /** Stays active while this broker has a queue. */
    Activity activity() {
        return activity;
    }

    /** The queue, if it is loaded and open. */
    Optional<ShareQueue> find(ShareState.Key key) {
        return Optional.ofNullable(queues.get(key)).flatMap(ShareQueues::loaded).filter(ShareQueue::isOpen);
    }

    /** The queues that are loaded; some may be closed. */
    List<ShareQueue> all() {
        return queues.values().stream().flatMap(each -> loaded(each).stream()).toList();
    }

    /** A group's open queues. */
    List<ShareQueue> of(String group) {
        return all().stream()
                .filter(queue -> queue.key().group().equals(group) && queue.isOpen())
                .toList();
    }

    /**
     * The queue, which is loaded if necessary. Its epoch may be out of date, which its next write reveals. Fails like {@link #attach}.
     *
     * @param mayCreate whether to create a missing state; otherwise the future fails with {@code UNKNOWN_GROUP}
     */
    CompletableFuture<ShareQueue> use(ShareState.Key key, boolean mayCreate) {
        Optional<ShareQueue> open = find(key);
        open.ifPresent(ShareQueue::noteUse);
        try {
            return open.map(CompletableFuture::completedFuture)
                    .orElseGet(() -> open(key, mayCreate, CompletableFuture::completedFuture));
        } catch (RequestException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    static Optional<ShareQueue> loaded(CompletableFuture<ShareQueue> queue) {
        return queue.state() == Future.State.SUCCESS ? Optional.of(queue.resultNow()) : Optional.empty();
    }

    /**
     * The queue with the stored state's current or a later epoch, so that a member that joins after a reset starts at the new offset.
     *
     * @throws RequestException if this broker does not lead the partition, or has too many queues
     */
    CompletableFuture<ShareQueue> attach(ShareState.Key key) {
        return open(
                key,
                true,
                queue -> queue.verify()
                        .thenApply(_ -> queue)
                        .exceptionallyCompose(fault -> queue.isOpen()
                                ? CompletableFuture.failedFuture(new RequestException(
                                        ErrorCode.UNAVAILABLE,
                                        services.failureOf(fault).message()))
                                : open(key, true, CompletableFuture::completedFuture)));
    }

    private CompletableFuture<ShareQueue> open(
            ShareState.Key key,
            boolean mayCreate,
            Function<ShareQueue, CompletableFuture<ShareQueue>> ifLoadedEarlier) {
        LocalPartition hosted = services.led(key.topicId(), key.partition());
        fair.check(key.group(), queues.containsKey(key) ? 0 : 1, MAX_QUEUES, queuesByGroup)
                .ifPresent(shortage -> {
                    throw new RequestException(
                            ErrorCode.OVERLOADED,
                            shortage.describe("share partitions on this broker")
                                    + "; close some consumers or add brokers");
                });
        // Read now, because records produced during the load come after the member's first fetch.
        long latest = hosted.reader()
                .end(services.settings().configOf(services.image(), key.group()).isolation());
        CompletableFuture<ShareQueue> load = new CompletableFuture<>();
        AtomicBoolean isMine = new AtomicBoolean();
        activity.note();
        CompletableFuture<ShareQueue> present = queues.compute(key, (_, known) -> {
            isMine.set(known == null || isOver(known));
            queuesByGroup.add(key.group(), known == null ? 1 : 0);
            return isMine.get() ? load : known;
        });
        if (!isMine.get()) {
            return Objects.requireNonNull(present).thenCompose(ifLoadedEarlier);
        }

        Thread.ofVirtual().name("share-load").start(() -> {
            try {
                load.complete(load(key, hosted, mayCreate ? OptionalLong.of(latest) : OptionalLong.empty()));
            } catch (InterruptedException | RuntimeException e) {
                load.completeExceptionally(forMember(services.failureOf(e)).toException());
            }
        });
        return load;
    }

    private static boolean isOver(CompletableFuture<ShareQueue> queue) {
        if (!queue.isDone()) {
            return false;
        }
        Optional<ShareQueue> loaded = loaded(queue);
        if (loaded.filter(ShareQueue::isOpen).isPresent()) {
            return false;
        }
        loaded.ifPresent(ShareQueue::close);
        return true;
    }

    /** A member would mistake a fenced term for its own. */
    private static Failure forMember(Failure failure) {
        return failure.code() == ErrorCode.FENCED_TERM ? Failure.of(ErrorCode.NO_LEADER, failure.message()) : failure;
    }

    /** Stores this leader's term before anything is delivered, which fences the writes of earlier leaders. */
    private ShareQueue load(ShareState.Key key, LocalPartition hosted, OptionalLong latest)
            throws InterruptedException {
        loads.acquire();
        try {
            if (!(hosted.replica().role() instanceof Role.Leader leader)) {
                throw new ConsensusException.NotLeader(hosted.replica().role().leader());
            }
            ClusterImage image = services.image();
            RecoveredShares.rewind(key, hosted, services.calls());
            Optional<ShareState> state = stored(key, leader.term(), OptionalLong.empty());
            if (state.isEmpty() && latest.isPresent() && services.calls().groupExists(key.group())) {
                services.confirmNoSourcePosition(image, key.group(), hosted.name());
                state = stored(key, leader.term(), OptionalLong.of(firstOffset(key, hosted, latest.getAsLong())));
            }
            ShareState found = state.orElseThrow(() -> new RequestException(
                    ErrorCode.UNKNOWN_GROUP,
                    "share group '" + Printable.text(key.group())
                            + "' does not exist; join the group or run 'gokafka queues create' first"));
            warnIfBeyondLog(found, hosted);
            return ShareQueue.open(services, hosted, found, writerOf(key.group()));
        } finally {
            loads.release();
        }
    }

    private static void warnIfBeyondLog(ShareState state, LocalPartition hosted) {
        long logEnd = hosted.replica().log().bounds().endOffset();
        if (state.endOffset() > logEnd) {
            LOG.log(
                    Level.WARNING,
                    "Share group ''{0}'' is at offset {1} of {2}, but the log ends at {3}, so the group will skip the records"
                            + " in between. If the log has lost records, reset the group offsets",
                    Printable.text(state.key().group()),
                    Long.toString(state.endOffset()),
                    hosted.name(),
                    Long.toString(logEnd));
        }
    }

    private Optional<ShareState> stored(ShareState.Key key, long term, OptionalLong start) throws InterruptedException {
        return services.calls()
                .askState(key.group(), new OpenShareState(key, term, start))
                .state();
    }

    private long firstOffset(ShareState.Key key, LocalPartition hosted, long latest) {
        ShareGroupConfig config = services.settings().configOf(services.image(), key.group());
        return switch (config.autoOffsetReset()) {
            case ShareGroupConfig.OffsetReset.Earliest _ -> hosted.reader().logStartOffset();
            case ShareGroupConfig.OffsetReset.Latest _
            when latest >= hosted.reader().highWatermark() -> latest;
            // The lookup fails while the replica cannot tell which delayed records are due.
            case ShareGroupConfig.OffsetReset.Latest _ ->
                Math.min(
                        latest,
                        hosted.reader()
                                .offset(new ListOffsets.Query.Latest(), config.isolation())
                                .offset());
            case ShareGroupConfig.OffsetReset.ByDuration(Duration age) -> {
                long since = Math.max(0, services.clock().millis() - age.toMillis());
                yield Math.min(
                        latest,
                        hosted.reader()
                                .offset(new ListOffsets.Query.AtTime(since), config.isolation())
                                .offset());
            }
        };
    }

    /** All groups in one partition of the internal topic share a coordinator, so the first group's name locates it for all. */
    private StateWriter writerOf(String group) {
        return writers.computeIfAbsent(
                services.calls().statePartition(group),
                _ -> new StateWriter(
                        (request, timeout) -> services.calls().askStateOnce(group, request, timeout),
                        services.kernel().failures()::toRequestException,
                        services.clock().nanos()));
    }

    /** Calls {@link ShareQueue#releaseAll} on all of a group's queues. Completes once that is stored or has failed. */
    CompletableFuture<Void> releaseAll(String group, String member, boolean mayStillWork) {
        return CompletableFuture.allOf(of(group).stream()
                .map(queue -> queue.releaseAll(member, mayStillWork).exceptionally(_ -> false))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Ticks all writers and queues, and forgets the closed queues. */
    void tick() {
        if (!queues.isEmpty()) {
            activity.note();
        }
        writers.values().forEach(StateWriter::tick);
        long ranges = 0;
        for (ShareQueue queue : all()) {
            queue.tick();
            ranges += queue.inspect(SharePartition::ranges);
        }
        services.countRanges(ranges);
        queues.forEach((key, queue) -> {
            if (isOver(queue) && queues.remove(key, queue)) {
                queuesByGroup.add(key.group(), -1);
            }
        });
    }
}
