package io.gokafka.broker.feature.group;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.feature.group.ReadWatches.Match;
import io.gokafka.broker.feature.group.RestoredPositions.Position;
import io.gokafka.broker.feature.group.state.RestoreMark;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.peer.PeerRequest;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.FetchObservers;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.text.Printable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Finds out which clients have started reading at a restored offset. Fetching the offset proves nothing, because lag monitors do that too, and
 * only the brokers that serve the partition see what happens next:
 *
 * <ol>
 *   <li>Before the coordinator returns a restored offset, it asks the partition's replicas to watch that offset.
 *   <li>Before a replica serves the client's records from there, it reports the client to the coordinator, which adds it to the offset's {@link
 *       RestoreMark}.
 * </ol>
 *
 * <p>If either message is lost, the client's request still succeeds, and {@link RestoredOffsets} later rejects its commits.
 *
 * <p>Threading: thread-safe.
 */
final class RestoredReads {
    private static final System.Logger LOG = System.getLogger(RestoredReads.class.getName());

    private static final PeerRequest<RestoredPositions, Boolean> WATCH =
            new PeerRequest<>("groups.watch-restored", RestoredPositions.CODEC, PeerRequest.Codec.empty(true));
    private static final PeerRequest<RestoredPositions, Boolean> REPORT =
            new PeerRequest<>("groups.read-restored", RestoredPositions.CODEC, PeerRequest.Codec.empty(true));

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

    /** Covers a coordinator failover, and stays below the clients' request timeout of 30 s. */
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    /** A report is idempotent, so it is retried after any error. */
    private static final Set<ErrorCode> RETRIED = EnumSet.allOf(ErrorCode.class);

    private final ClusterCaller cluster;
    private final CoordinatorRuntime<GroupCoordinator> coordinators;
    private final ReadWatches watches;

    RestoredReads(ClusterCaller cluster, CoordinatorRuntime<GroupCoordinator> coordinators, ReadWatches watches) {
        this.cluster = cluster;
        this.coordinators = coordinators;
        this.watches = watches;
    }

    void addTo(RequestRouter router, FetchObservers fetches) {
        router.addBlocking(WATCH, (fetched, _) -> {
            watches.add(fetched);
            return true;
        });
        router.addBlocking(
                REPORT,
                (read, _) ->
                        cluster.committed(coordinators.require(read.group()).addReader(read)));
        fetches.add(this::beforeFetch);
    }

    /** Does not block. Completes once the replicas are watching, or have failed to respond. */
    CompletableFuture<Void> watch(RestoredPositions fetched) {
        return CompletableFuture.allOf(byReplica(fetched.positions()).entrySet().stream()
                .map(each -> CompletableFuture.runAsync(
                        () -> watch(
                                each.getKey(),
                                new RestoredPositions(fetched.group(), fetched.client(), each.getValue())),
                        Thread::startVirtualThread))
                .toArray(CompletableFuture[]::new));
    }

    /** Followers are included, because the leader may change and clients may read from a follower. */
    private Map<BrokerId, List<Position>> byReplica(List<Position> positions) {
        ClusterImage image = cluster.image();
        Map<BrokerId, List<Position>> byReplica = new HashMap<>();
        for (Position position : positions) {
            image.topic(position.topicId()).stream()
                    .flatMap(topic -> topic.replicas(position.partition().partition()).stream())
                    .forEach(replica -> byReplica
                            .computeIfAbsent(replica, _ -> new ArrayList<>())
                            .add(position));
        }
        return byReplica;
    }

    private void watch(BrokerId replica, RestoredPositions fetched) {
        try {
            var _ = WATCH.ask(fetched, call -> cluster.askWhileReachable(replica, call, CALL_TIMEOUT));
        } catch (RequestException e) {
            LOG.log(System.Logger.Level.DEBUG, "Broker {0} is not watching restored offsets: {1}", replica, e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** An interrupted fetch keeps its watches, so that the next one repeats the report. */
    private void beforeFetch(Fetch fetch, RequestContext client) throws InterruptedException {
        List<Match> matches = watches.matching(fetch, client);
        if (matches.isEmpty()) {
            return;
        }
        record Key(String group, RestoreMark.Reader reader) {}
        Map<Key, Set<Position>> reports = matches.stream()
                .collect(Collectors.groupingBy(
                        match -> new Key(match.watch().group(), match.reader()),
                        Collectors.mapping(match -> match.watch().position(), Collectors.toSet())));
        ClusterCaller.forEach(
                reports.entrySet(),
                each -> report(new RestoredPositions(
                        each.getKey().group(), each.getKey().reader(), List.copyOf(each.getValue()))));
        matches.forEach(match -> watches.remove(match.watch()));
    }

    private void report(RestoredPositions read) throws InterruptedException {
        try {
            var _ = ClusterCaller.retry(
                    REPORT_TIMEOUT,
                    RETRY_PAUSE,
                    RETRIED,
                    _ -> REPORT.ask(
                            read,
                            call -> cluster.ask(
                                    cluster.coordinatorOf(read.group(), CALL_TIMEOUT), call, CALL_TIMEOUT)));
        } catch (RequestException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Could not tell the coordinator of group {0} that a consumer has started at its restored offsets: {1}."
                            + " If the consumer''s commits are rejected, restart it",
                    Printable.text(read.group()),
                    e.getMessage());
        }
    }
}
