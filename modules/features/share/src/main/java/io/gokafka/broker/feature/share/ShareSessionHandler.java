package io.gokafka.broker.feature.share;

import io.gokafka.api.TopicNames;
import io.gokafka.api.request.CloseShareSession;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.PartitionAcknowledgements;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.broker.request.BlockingHandler;
import io.gokafka.broker.request.RequestRouter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Handles share session requests. Epochs and acknowledgements are applied on the caller's thread, which preserves request order. A fetch
 * then continues in a {@link FetchAttempt} on its own thread.
 */
final class ShareSessionHandler {
    private static final int MAX_MEMBER_LENGTH = 255;

    private static final int MAX_BYTES = 16 << 20;

    /**
     * The outcome of one partition's acknowledgements.
     *
     * @param storedBy the queue whose write was stored; empty if there was no write
     */
    record Acknowledged(Optional<Failure> failure, Optional<ShareQueue> storedBy) {
        static final Acknowledged NOTHING = new Acknowledged(Optional.empty(), Optional.empty());
    }

    private final ShareServices services;
    private final ShareSessions sessions;
    private final ShareQueues queues;

    ShareSessionHandler(ShareServices services, ShareSessions sessions, ShareQueues queues) {
        this.services = services;
        this.sessions = sessions;
        this.queues = queues;
    }

    void addTo(RequestRouter router) {
        router.add(ShareFetch.class, this::fetch);
        router.add(ShareAcknowledge.class, this::acknowledge);
        router.add(CloseShareSession.class, this::close);
    }

    private CompletableFuture<ShareFetch.Result> fetch(ShareFetch request, RequestContext client)
            throws InterruptedException {
        ShareSession.Id id = checked(request.group(), request.member(), request.partitions());
        require(
                request.maxBytes() >= 0
                        && request.maxRecords() >= 0
                        && !request.maxWait().isNegative(),
                "a fetch's max bytes, max records and max wait must not be negative");
        require(
                request.sessionEpoch() != ShareFetch.OPEN
                        || request.partitions().stream()
                                .allMatch(each -> each.acknowledgements().isEmpty()),
                "a fetch that opens a share session must not include acknowledgments");
        List<SharedPartition> added = request.partitions().stream()
                .map(PartitionAcknowledgements::partition)
                .toList();
        ShareSessions.Step step = sessions.step(
                id, request.sessionEpoch(), client.remote(), added, request.forgotten(), services.nanos());
        MemberTopics topics = new MemberTopics(services, id.group(), client, "ShareFetch");
        Map<SharedPartition, CompletableFuture<Acknowledged>> acknowledged =
                apply(step.session(), request.partitions(), topics);
        CompletableFuture<Void> released = releaseIfClosed(id, request.sessionEpoch());
        ShareFetch limited =
                services.kernel().security().quotas().limit(request, client).withMaxBytes(MAX_BYTES);
        BlockingHandler<ShareFetch, ShareFetch.Result> fetching = (_, _) -> {
            released.join();
            return new FetchAttempt(services, queues, limited, step, topics, acknowledged).run();
        };
        return fetching.handle(request, client);
    }

    private CompletableFuture<ShareAcknowledge.Result> acknowledge(ShareAcknowledge request, RequestContext client) {
        ShareSession.Id id = checked(request.group(), request.member(), request.partitions());
        if (request.sessionEpoch() == ShareFetch.OPEN) {
            throw new RequestException(ErrorCode.INVALID_SHARE_SESSION_EPOCH, "only a fetch can open a share session");
        }
        ShareSession session = sessions.step(
                        id, request.sessionEpoch(), client.remote(), List.of(), List.of(), services.nanos())
                .session();
        Map<SharedPartition, CompletableFuture<Acknowledged>> acknowledged = apply(
                session, request.partitions(), new MemberTopics(services, id.group(), client, "ShareAcknowledge"));
        List<CompletableFuture<?>> all = new ArrayList<>(acknowledged.values());
        all.add(releaseIfClosed(id, request.sessionEpoch()));
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> new ShareAcknowledge.Result(
                        session.config().recordLockDuration(),
                        acknowledged.entrySet().stream()
                                .map(each -> new ShareAcknowledge.PartitionResult(
                                        each.getKey(), each.getValue().join().failure()))
                                .toList()));
    }

    private CompletableFuture<CloseShareSession.Result> close(CloseShareSession request, RequestContext client) {
        return sessions.closeFrom(new ShareSession.Id(request.group(), request.member()), client.remote())
                ? queues.releaseAll(request.group(), request.member(), true)
                        .thenApply(_ -> new CloseShareSession.Result())
                : CompletableFuture.completedFuture(new CloseShareSession.Result());
    }

    private CompletableFuture<Void> releaseIfClosed(ShareSession.Id id, int epoch) {
        return epoch == ShareFetch.CLOSE
                ? queues.releaseAll(id.group(), id.member(), false)
                : CompletableFuture.completedFuture(null);
    }

    /** The futures are in request order, and never fail. */
    private Map<SharedPartition, CompletableFuture<Acknowledged>> apply(
            ShareSession session, List<PartitionAcknowledgements> partitions, MemberTopics topics) {
        if (partitions.stream().anyMatch(each -> !each.acknowledgements().isEmpty())) {
            session.pace().acknowledged(services.nanos());
        }
        Map<SharedPartition, CompletableFuture<Acknowledged>> all = new LinkedHashMap<>();
        for (PartitionAcknowledgements each : partitions) {
            CompletableFuture<Acknowledged> outcome;
            try {
                outcome = apply(session.id().member(), each, topics).exceptionally(this::failed);
            } catch (RequestException e) {
                outcome = CompletableFuture.completedFuture(failed(e));
            }
            all.put(each.partition(), outcome);
        }
        return all;
    }

    private CompletableFuture<Acknowledged> apply(String member, PartitionAcknowledgements given, MemberTopics topics) {
        if (given.acknowledgements().isEmpty()) {
            return CompletableFuture.completedFuture(Acknowledged.NOTHING);
        }
        ShareState.Key key = topics.keyOf(given.partition());
        ShareQueue queue = queues.find(key).orElseThrow(() -> {
            var _ = services.led(key.topicId(), key.partition());
            return SharePartition.notHeld(given.acknowledgements().getFirst().firstOffset());
        });
        return queue.acknowledge(member, given.acknowledgements())
                .thenApply(
                        wrote -> wrote ? new Acknowledged(Optional.empty(), Optional.of(queue)) : Acknowledged.NOTHING);
    }

    private Acknowledged failed(Throwable fault) {
        return new Acknowledged(Optional.of(services.failureOf(fault)), Optional.empty());
    }

    private ShareSession.Id checked(String group, String member, List<PartitionAcknowledgements> partitions) {
        ShareOffsets.checkName(group);
        require(
                !member.isEmpty() && member.length() <= MAX_MEMBER_LENGTH,
                "member ID must be 1 to 255 characters long");
        Set<SharedPartition> named = new HashSet<>();
        for (PartitionAcknowledgements each : partitions) {
            require(
                    each.partition().topic().length() <= TopicNames.MAX_LENGTH,
                    "topic name must be at most 249 characters long");
            require(named.add(each.partition()), "the request contains a duplicate partition");
        }
        return new ShareSession.Id(group, member);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new RequestException(ErrorCode.INVALID_REQUEST, otherwise);
        }
    }
}
