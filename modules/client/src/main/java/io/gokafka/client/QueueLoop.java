package io.gokafka.client;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CloseShareSession;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.client.cluster.Backoff;
import io.gokafka.client.cluster.Blocking;
import io.gokafka.client.cluster.Cluster;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a queue consumer fetches and acknowledges, and sends those requests.
 *
 * <p>A record that waits in a busy worker is unavailable to idle workers while its lock runs down. So the brokers are polled one at a time,
 * for no more records than threads are waiting for. Only when all brokers are empty does a long poll wait at each of them, and the first
 * records to arrive end the other polls.
 *
 * <p>Threading: the thread in {@link #run} owns all state. The other package-private methods post to it, and may be called from any thread.
 */
final class QueueLoop implements Runnable {
    private static final Duration FETCH_WAIT = Duration.ofMillis(500);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /**
     * A record that no thread asks for is returned after this time, since an expired lock, a close or a crash would use up one of its
     * deliveries.
     */
    private static final Duration UNWANTED_AFTER = Duration.ofMillis(250);

    /** How often leaders are looked up while threads wait. A slow broker also delays the fetch from the next one by this long. */
    private static final long TICK_NANOS = Duration.ofMillis(50).toNanos();

    /** A broker that is silent for longer may have lost its partitions. */
    private static final long OVERDUE_NANOS = FETCH_WAIT.multipliedBy(2).toNanos();

    private static final Failure CLOSED = Failure.of(ErrorCode.UNAVAILABLE, "the queue consumer is closed");

    private final QueueConfig config;
    private final String member;
    private final Cluster cluster;
    private final Backoff backoff;
    private final Duration requestTimeout;
    private final Mailbox mailbox = new Mailbox();
    private final QueueReceivers receivers;
    private final ShareRoutes routes;

    /** Ordered by last fetch, with the most recent last. */
    private final SequencedMap<HostPort, ShareSession> sessions = new LinkedHashMap<>();

    /** The threads that are passing records to a handler. */
    private final Set<Thread> processors = new HashSet<>();

    private long routesValidUntil = System.nanoTime();
    private boolean isStopped;
    private boolean endsWaits;
    private int givingBack;
    private @Nullable Deadline closeBy;
    private @Nullable Thread closer;

    QueueLoop(QueueConfig config, String member, ClientConfig client, Cluster cluster, Backoff backoff) {
        this.config = config;
        this.member = member;
        this.cluster = cluster;
        this.backoff = backoff;
        this.requestTimeout = client.requestTimeout();
        this.receivers = new QueueReceivers(client.operationTimeout());
        this.routes = new ShareRoutes(cluster, backoff);
    }

    void receive(QueueReceivers.Call call) {
        if (!mailbox.post(() -> receivers.add(call))) {
            call.result().complete(List.of());
        }
    }

    void heartbeatAnswered(Optional<List<TopicPartition>> assignment) {
        mailbox.post(() -> {
            assignment.ifPresent(routes::assign);
            routesValidUntil = System.nanoTime();
            if (routes.isEmpty()) {
                receivers.succeeded();
            }
        });
    }

    void heartbeatFailed(RequestException failure) {
        mailbox.post(() -> {
            if (failure.code().isRetriable()) {
                receivers.failedTransiently(failure);
            } else {
                receivers.failed(failure);
            }
        });
    }

    void stop() {
        mailbox.post(() -> isStopped = true);
    }

    void processBegins(Thread thread) {
        mailbox.post(() -> processors.add(thread));
    }

    void processEnds(Thread thread) {
        mailbox.post(() -> processors.remove(thread));
    }

    /**
     * Makes {@link #run} return once the other threads' handlers have finished, the acknowledgements have their responses, and the sessions
     * are closed.
     */
    void close() {
        Thread caller = Thread.currentThread();
        mailbox.post(() -> {
            isStopped = true;
            closer = caller;
            closeBy = Deadline.in(CLOSE_TIMEOUT);
        });
    }

    @Override
    public void run() {
        try {
            while (!isDone()) {
                mailbox.take(sleepNanos()).forEach(Runnable::run);
                dispatch(System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // nothing else references this thread
        } finally {
            mailbox.close().forEach(Runnable::run);
            receivers.dismiss();
            closeSessions();
        }
    }

    /** A fetch in flight could open a session, or acquire records, after the session was closed. */
    private boolean isDone() {
        return closeBy != null
                && (closeBy.passed()
                        || (givingBack == 0
                                && processors.stream().allMatch(thread -> thread.equals(closer))
                                && sessions.values().stream().noneMatch(each -> each.hasAcks() || each.isBusy())));
    }

    private long sleepNanos() {
        long now = System.nanoTime();
        long sleep = receivers.demand() > 0 || receivers.hasRecords() || closeBy != null ? TICK_NANOS : Long.MAX_VALUE;
        for (ShareSession session : sessions.values()) {
            sleep = Math.min(sleep, session.pauseLeft(now));
            sleep = session.hasAcks() ? Math.min(sleep, TICK_NANOS) : sleep;
        }
        return sleep;
    }

    private void dispatch(long now) {
        if (isStopped) {
            receivers.dismiss();
        }
        boolean hasServed = receivers.serve();
        receivers.takeUnwanted(isStopped ? Duration.ZERO : UNWANTED_AFTER).forEach(this::giveBack);
        int demand = receivers.demand();
        endsWaits = demand == 0 && (endsWaits || hasServed || isStopped);
        // Acknowledgements and fetches take turns in a session, so that neither holds up the other.
        for (ShareSession session : List.copyOf(sessions.values())) {
            if (demand == 0 || !session.isFetchNext()) {
                acknowledge(session, now);
            }
        }
        if (demand > 0) {
            route(now);
            fetch(demand, now);
            List.copyOf(sessions.values()).forEach(session -> acknowledge(session, now));
        }
    }

    private void giveBack(HeldRecord record) {
        givingBack++;
        var _ = record.giveBack().thenRun(() -> mailbox.post(() -> givingBack--));
    }

    private void route(long now) {
        if (now - routesValidUntil < 0) {
            return;
        }
        routesValidUntil = now + TICK_NANOS;
        Map<HostPort, Set<TopicPartition>> byLeader = routes.byLeader(now);
        // Members start with different brokers, or short-lived members would all take from the first one.
        List<HostPort> brokers = new ArrayList<>(byLeader.keySet());
        Collections.rotate(brokers, member.hashCode());
        brokers.forEach(broker ->
                sessions.computeIfAbsent(broker, _ -> new ShareSession(broker, config, member, backoff, now)));
        sessions.forEach((broker, session) -> {
            session.want(byLeader.getOrDefault(broker, Set.of()));
            if (session.hasPartitions() && session.isOverdue(now, OVERDUE_NANOS)) {
                routes.failed(broker, Failure.of(ErrorCode.TIMEOUT, broker + " is not responding"));
            }
        });
    }

    private void fetch(int demand, long now) {
        if (sessions.values().stream().anyMatch(session -> session.isProbing(now, TICK_NANOS))) {
            return;
        }
        List<ShareSession> all =
                sessions.values().stream().filter(ShareSession::hasPartitions).toList();
        List<ShareSession> ready =
                all.stream().filter(session -> session.isReady(now)).toList();
        Optional<ShareSession> next =
                ready.stream().filter(session -> !session.isDrained()).findFirst();
        if (next.isPresent() && all.size() > 1) {
            fetch(next.get(), demand, Duration.ZERO, now);
        } else {
            ready.forEach(session -> fetch(session, demand, FETCH_WAIT, now));
        }
    }

    private void fetch(ShareSession session, int maxRecords, Duration wait, long now) {
        sessions.putLast(session.broker(), session);
        ShareFetch request = session.fetch(maxRecords, wait, now);
        Consumer<PendingAck> toBroker = ack -> {
            if (!mailbox.post(() -> session.add(ack))) {
                ack.receipt().complete(PendingAck.refused(CLOSED));
            }
        };
        ask(
                session.broker(),
                request,
                request.maxWait(),
                result -> {
                    List<AcquiredRecords> parts = result.partitions().stream()
                            .map(part -> AcquiredRecords.decode(part, result.lockDuration(), toBroker))
                            .toList();
                    return () -> fetched(session, parts);
                },
                why -> fetchFailed(session, why));
    }

    private void fetched(ShareSession session, List<AcquiredRecords> parts) {
        long now = System.nanoTime();
        boolean hasRecords = parts.stream().anyMatch(part -> !part.records().isEmpty());
        if (hasRecords) {
            sessions.values().forEach(ShareSession::mayHaveRecords);
        }
        session.fetched(hasRecords);
        if (parts.isEmpty() || parts.stream().anyMatch(part -> part.failure().isEmpty())) {
            receivers.succeeded();
        }
        for (AcquiredRecords part : parts) {
            receivers.add(part.records());
            part.others().forEach(session::add);
            if (part.failure().isEmpty()) {
                routes.succeeded(part.partition());
            } else {
                routes.failed(part.partition(), session.broker(), part.failure().get(), now);
                routesValidUntil = now;
                report(part.failure().get());
            }
        }
    }

    private void fetchFailed(ShareSession session, Failure why) {
        session.fetchFailed(why, System.nanoTime());
        routes.failed(session.broker(), why);
        report(why);
    }

    /** A broker may not know a new partition or a new group yet. */
    private void report(Failure why) {
        if (why.code().isRetriable()
                || ShareSession.isSessionError(why)
                || why.code() == ErrorCode.UNKNOWN_PARTITION
                || why.code() == ErrorCode.UNKNOWN_GROUP
                || why.code() == ErrorCode.FENCED_STATE_EPOCH) {
            receivers.failedTransiently(why.toException());
        } else {
            receivers.failed(why.toException());
        }
    }

    private void acknowledge(ShareSession session, long now) {
        boolean isReady = session.isReady(now) && session.hasAcks();
        if (isReady && session.mustOpen()) {
            fetch(session, 0, Duration.ZERO, now);
        } else if (isReady || (session.isWaiting(now) && (session.hasAcks() || endsWaits))) {
            ask(
                    session.broker(),
                    session.acknowledge(now),
                    Duration.ZERO,
                    result -> () -> session.acknowledged(result, System.nanoTime()),
                    why -> session.acknowledgeFailed(why, System.nanoTime()));
        }
    }

    /**
     * Sends a request, and posts the handling of its response.
     *
     * @param answered runs on the request's thread, and returns the task for this loop
     */
    private <R extends Response> void ask(
            HostPort broker,
            Request<R> request,
            Duration wait,
            Function<R, Runnable> answered,
            Consumer<Failure> failed) {
        Thread.ofVirtual().name("gokafka-queue-" + broker).start(() -> {
            try {
                mailbox.post(answered.apply(cluster.connections().call(broker, request, wait.plus(requestTimeout))));
            } catch (RuntimeException e) {
                mailbox.post(() -> failed.accept(Blocking.asRequestException(e).failure()));
            }
        });
    }

    /**
     * Without this, held records would be redelivered only when their locks expire. If a handler is still running, the session is dropped
     * as if its connection had broken, so that an ordered queue keeps the locks and no second worker gets the handler's key.
     */
    private void closeSessions() {
        List<CompletableFuture<Boolean>> answers = sessions.values().stream()
                .map(session -> {
                    ShareAcknowledge release = session.close(CLOSED);
                    Request<?> request = processors.isEmpty() ? release : new CloseShareSession(config.group(), member);
                    return session.isOpen()
                            ? cluster.connections()
                                    .send(session.broker(), request, Duration.ofSeconds(2))
                                    .handle((_, _) -> true)
                            : CompletableFuture.completedFuture(true);
                })
                .toList();
        answers.forEach(CompletableFuture::join);
    }
}
