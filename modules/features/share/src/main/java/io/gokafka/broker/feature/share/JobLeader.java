package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.thread.WakeUp;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Serves {@link JobRequests} for the partitions that this broker leads.
 *
 * <p>Threading: thread-safe; blocks.
 */
final class JobLeader {
    /** The longest that a watch waits. */
    static final Duration WATCH = Duration.ofSeconds(5);

    /** How often a watch looks for partitions that this broker has begun to lead. */
    private static final Duration RESCAN = Duration.ofMillis(250);

    private static final Duration STORE_WAIT = Duration.ofSeconds(10);

    private final ShareServices services;
    private final ShareQueues queues;

    JobLeader(ShareServices services, ShareQueues queues) {
        this.services = services;
        this.queues = queues;
    }

    void addTo(RequestRouter router) {
        router.addBlocking(JobRequests.TAKE, (request, _) -> take(request));
        router.addBlocking(JobRequests.WATCH, (source, _) -> watch(source));
        router.addBlocking(JobRequests.APPLY, (request, _) -> apply(request));
    }

    JobRequests.Taken take(JobRequests.Take request) throws InterruptedException {
        // The partition that has waited longest goes first. Other takes change the turns during the sort, so they are
        // copied.
        record Turn(CompletableFuture<ShareQueue> queue, long last) {}
        return new TakeAttempt(services, request)
                .run(led(request.source()).stream()
                        .map(each -> new Turn(
                                each,
                                ShareQueues.loaded(each)
                                        .map(ShareQueue::lastTurn)
                                        .orElse(0L)))
                        .sorted(Comparator.comparingLong(Turn::last))
                        .map(Turn::queue)
                        .toList());
    }

    /** The queues of a source. Those that are not open are being loaded. */
    private List<CompletableFuture<ShareQueue>> led(JobRequests.Source source) {
        List<CompletableFuture<ShareQueue>> led = new ArrayList<>();
        for (UUID id : source.topics()) {
            ClusterImage.Topic topic = services.image().topic(id).orElseThrow(() -> ShareServices.unknownTopic(id));
            for (int partition = 0; partition < topic.partitionCount(); partition++) {
                if (services.leads(id, partition)) {
                    led.add(queues.use(new ShareState.Key(source.queue(), id, partition), true));
                }
            }
        }
        return led;
    }

    /** See {@link JobRequests#WATCH}. A failed load counts as work, so that a take reports it. */
    boolean watch(JobRequests.Source source) throws InterruptedException {
        Deadline end = Deadline.in(WATCH);
        WakeUp wakeUp = new WakeUp();
        while (!end.passed()) {
            List<CompletableFuture<ShareQueue>> led = led(source);
            List<ShareQueue> watched = led.stream()
                    .flatMap(each -> ShareQueues.loaded(each).stream())
                    .toList();
            wakeUp.reset();
            watched.forEach(queue -> queue.watch(wakeUp));
            try {
                long untilWork = watched.stream()
                        .mapToLong(ShareQueue::nanosUntilWork)
                        .min()
                        .orElse(Long.MAX_VALUE);
                if (untilWork == 0 || watched.size() < led.size()) {
                    return true;
                }
                var _ = wakeUp.await(System.nanoTime()
                        + Math.min(untilWork, end.remaining(RESCAN).toNanos()));
            } finally {
                watched.forEach(queue -> queue.unwatch(wakeUp));
            }
        }
        return false;
    }

    /** See {@link JobRequests#APPLY}. */
    List<Optional<Failure>> apply(JobRequests.Commands request) throws InterruptedException {
        Map<ShareState.Key, List<ReceiptCommand>> byPartition = request.commands().stream()
                .collect(Collectors.groupingBy(
                        each -> each.receipt().key(request.queue()), LinkedHashMap::new, Collectors.toList()));
        Map<ShareState.Key, CompletableFuture<List<Optional<Failure>>>> applied = new LinkedHashMap<>();
        byPartition.forEach((key, commands) -> applied.put(
                key,
                queues.use(key, false)
                        .thenCompose(queue -> queue.apply(commands))
                        .exceptionally(fault -> Collections.nCopies(commands.size(), Optional.of(failureOf(fault))))));
        Deadline stored = Deadline.in(STORE_WAIT);
        Map<ShareState.Key, Iterator<Optional<Failure>>> outcomes = new HashMap<>();
        for (var each : applied.entrySet()) {
            outcomes.put(
                    each.getKey(),
                    services.kernel()
                            .caller()
                            .await(each.getValue(), stored.remaining())
                            .iterator());
        }
        return request.commands().stream()
                .map(each -> Objects.requireNonNull(outcomes.get(each.receipt().key(request.queue())))
                        .next())
                .toList();
    }

    private Failure failureOf(Throwable fault) {
        Failure failure = services.failureOf(fault);
        return failure.code() == ErrorCode.UNKNOWN_GROUP
                ? Receipt.stale("the queue or its offsets were deleted")
                : forWorker(failure);
    }

    /** After a reset the queue is loaded again, so a retry gets the final outcome. */
    static Failure forWorker(Failure failure) {
        return failure.code() == ErrorCode.FENCED_STATE_EPOCH
                ? Failure.of(ErrorCode.UNAVAILABLE, "the queue has just been reset; try again")
                : failure;
    }
}
