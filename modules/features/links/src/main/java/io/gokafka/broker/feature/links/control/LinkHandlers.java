package io.gokafka.broker.feature.links.control;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.access.Rights;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.DeleteLink;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.LinkSummary;
import io.gokafka.api.request.PauseLink;
import io.gokafka.api.request.PromoteTopics;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.ResumeLink;
import io.gokafka.api.request.VerifyLink;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinksImage;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.text.Wildcards;
import io.gokafka.common.request.SyncLinkSchemas;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Handles requests about existing links, through the metadata leader. Thread-safe. */
record LinkHandlers(ClusterCaller cluster, LinksJob job, LeaderPoller poller) {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(700);

    private static final Duration FOLLOW_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration VERIFY_TIMEOUT = Duration.ofMinutes(5);

    void addTo(RequestRouter router) {
        router.addBlocking(VerifyLink.class, this::verify);
        router.addBlocking(SyncLinkSchemas.class, (request, _) -> sync(request));
        router.addBlocking(DescribeLinks.class, this::describe);
        add(router, PauseLink.class, request -> () -> {
            cluster.change(image -> LinkDecisions.pause(image, request.name(), true));
            return new PauseLink.Result();
        });
        add(router, DeleteLink.class, request -> () -> {
            cluster.change(image -> LinkDecisions.delete(image, request));
            return new DeleteLink.Result();
        });
        add(router, ResumeLink.class, request -> () -> resume(request));
        add(router, PromoteTopics.class, request -> () -> promote(request));
    }

    private <Q extends Request<R>, R extends Response> void add(
            RequestRouter router, Class<Q> kind, Function<Q, LeaderWork<R>> work) {
        router.addBlocking(
                kind, (request, client) -> LeaderWork.change(cluster.kernel(), request, client, work.apply(request)));
    }

    private PromoteTopics.Result promote(PromoteTopics request) throws InterruptedException {
        LinkSet link = LinkDecisions.known(cluster.image(), request.link());
        Optional<LinkRunner> runner = job.runner(link.id());
        if (request.mode() == PromoteTopics.Mode.WHEN_CAUGHT_UP && !link.isPaused() && runner.isPresent()) {
            runner.get()
                    .followTopics(FOLLOW_TIMEOUT); // a topic that the source has just created belongs to the promotion
            LinkDecisions.checkPromotable(
                    cluster.image(), request, runner.get().notes().topics());
        }
        List<String> topics = new CopyOnWriteArrayList<>();
        UUID id = UUID.randomUUID();
        cluster.change(image -> {
            topics.addAll(LinkDecisions.promoted(image, request).stream()
                    .map(CopySet::name)
                    .toList());
            return LinkDecisions.promote(image, request, id);
        });
        return new PromoteTopics.Result(topics);
    }

    /** The comparison can take longer than a metadata change, so this broker forwards the request itself. */
    private VerifyLink.Result verify(VerifyLink request, RequestContext client) throws InterruptedException {
        NamePatterns.checkTopics(request.topics());
        Optional<BrokerId> other = cluster.kernel()
                .metadata()
                .leader()
                .filter(leader -> !leader.equals(cluster.kernel().self()));
        if (other.isPresent() && !cluster.kernel().leader().isBroker(client)) {
            return cluster.ask(other.get(), request, VERIFY_TIMEOUT);
        }
        LinkSet link = LinkDecisions.known(cluster.image(), request.link());
        return running(link.id()).verify(link, new Wildcards(request.topics()));
    }

    private SyncLinkSchemas.Result sync(SyncLinkSchemas request) throws InterruptedException {
        LinkSet link = LinksImage.of(cluster.image()).link(request.link()).orElseThrow(LinkHandlers::notRunning);
        return new SyncLinkSchemas.Result(running(link.id()).schemas().confirm(link));
    }

    private LinkRunner running(UUID link) {
        return job.runner(link).orElseThrow(LinkHandlers::notRunning);
    }

    private static RequestException notRunning() {
        return new RequestException(
                ErrorCode.UNAVAILABLE, "the metadata leader has not started the link yet; try again");
    }

    /** Only the gaps that the leaders report now are accepted. A later gap stops the partition again. */
    private ResumeLink.Result resume(ResumeLink request) throws InterruptedException {
        Map<UUID, String> names = new HashMap<>();
        LinkDecisions.matching(cluster.image(), request.name(), request.topics())
                .forEach(mirror -> names.put(mirror.topic(), mirror.name()));
        Map<UUID, Map<Integer, Long>> gaps = new HashMap<>();
        Set<TopicPartition> accepted = new TreeSet<>();
        for (CopyStatus status : request.acceptGaps() ? poller.ask().values() : List.<CopyStatus>of()) {
            String name = names.get(status.topicId());
            if (name != null && status.gapEnd().isPresent()) {
                gaps.computeIfAbsent(status.topicId(), _ -> new HashMap<>())
                        .put(status.partition(), status.gapEnd().getAsLong());
                accepted.add(new TopicPartition(name, status.partition()));
            }
        }
        cluster.change(image -> LinkDecisions.resume(image, request, gaps));
        return new ResumeLink.Result(List.copyOf(accepted));
    }

    private DescribeLinks.Result describe(DescribeLinks request, RequestContext client) throws InterruptedException {
        DescribeLinks.Result all = LeaderWork.apply(cluster.kernel(), request, client, () -> job.describe(request));
        Rights rights = cluster.kernel().security().ports().rights();
        return new DescribeLinks.Result(all.links().stream()
                .map(link -> new DescribeLinks.Link(
                        link.summary(),
                        link.sourceClusterId(),
                        link.scope(),
                        link.rateLimit(),
                        link.topics().stream()
                                .filter(topic ->
                                        !rights.isDenied(client, Right.topic(Operation.DESCRIBE, topic.name())))
                                .toList(),
                        link.notCopied()))
                .toList());
    }

    /** See {@link io.gokafka.broker.feature.contract.LinksReport}. */
    List<LinkSummary> report() throws InterruptedException {
        if (LinksImage.of(cluster.image()).links().isEmpty()) {
            return List.of();
        }
        BrokerId leader = cluster.kernel()
                .metadata()
                .leader()
                .orElseThrow(() -> new RequestException(ErrorCode.NO_LEADER, "there is no metadata leader"));
        return cluster.ask(leader, new DescribeLinks(Optional.empty()), POLL_TIMEOUT).links().stream()
                .map(DescribeLinks.Link::summary)
                .toList();
    }
}
