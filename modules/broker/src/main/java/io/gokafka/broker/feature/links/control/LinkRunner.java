package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.ClusterRecord.LinkSet;
import io.gokafka.broker.metadata.CopyState;
import io.gokafka.broker.metadata.LinkSource;
import io.gokafka.broker.thread.Worker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Does for one link what the metadata's leader has to do. Each link has a thread of its own, so a silent source delays no other link.
 *
 * <p>Threading: the worker owns the state; the other methods are for any thread.
 */
final class LinkRunner implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LinkRunner.class.getName());
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration WHILE_PROMOTING = Duration.ofMillis(100);

    /**
     * What all links of a broker share.
     *
     * @param rounds counts the readings of offsets
     * @param nanos as {@link System#nanoTime}
     * @param interval between two looks at the source's topics, offsets, ACLs and quotas
     */
    record Parts(
            ClusterCalls cluster,
            LeaderSurvey survey,
            Function<LinkSource, Source> sources,
            LongSupplier rounds,
            LongSupplier nanos,
            InstantSource clock,
            Duration interval) {}

    private final UUID id;
    private final Parts parts;
    private final ClusterCalls cluster;
    private final SourceConnection source;
    private final OffsetCopier offsets;
    private final Promotions promotions;
    private final Worker worker;
    private @Nullable LinkSet followedAs;
    private long followedAt;
    private volatile Map<String, String> topicProblems = Map.of();
    private volatile String listProblem = "";
    private volatile String offsetsProblem = "";
    private volatile String accessProblem = "";
    private volatile OptionalLong offsetsCopiedAt = OptionalLong.empty();
    private String logged = "";

    LinkRunner(LinkSet link, Parts parts) {
        this.id = link.id();
        this.parts = parts;
        this.cluster = parts.cluster();
        this.source = new SourceConnection(parts.sources());
        this.offsets = new OffsetCopier(cluster, parts.rounds(), parts.clock());
        this.promotions = new Promotions(cluster, source, offsets, parts.nanos());
        this.worker = Worker.of("link-" + link.name(), TICK, this::pass);
    }

    void begin() {
        worker.begin();
    }

    void wake() {
        worker.wake();
    }

    LinkNotes notes() {
        long now = parts.nanos().getAsLong();
        return new LinkNotes(
                source.problem().isEmpty() ? listProblem : source.problem(),
                offsetsProblem,
                offsetsCopiedAt.stream()
                        .map(at -> TimeUnit.NANOSECONDS.toSeconds(now - at))
                        .findFirst(),
                accessProblem,
                topicProblems,
                promotions.waits());
    }

    private void pass() throws InterruptedException {
        Optional<LinkSet> link = cluster.image().links().link(id).filter(_ -> cluster.leads());
        if (link.isEmpty()) {
            return;
        }
        boolean isPromoting = promote(link.get());
        long sinceFollowed = parts.nanos().getAsLong() - followedAt;
        // Clients wait for a promotion, so following gives way to it, but not for ever.
        boolean isDue = !link.get().equals(followedAs)
                || sinceFollowed >= parts.interval().toNanos() * (isPromoting ? 3 : 1);
        if (isDue && !link.get().isPaused()) {
            follow(link.get());
        }
        if (isPromoting) {
            Thread.sleep(WHILE_PROMOTING);
            worker.wake();
        }
    }

    private boolean promote(LinkSet link) throws InterruptedException {
        boolean hasPromotions = cluster.image().links().copiesOf(id).stream()
                .anyMatch(copy -> copy.state() != CopyState.COPYING && copy.state() != CopyState.PROMOTED);
        try {
            return promotions.pass(link, hasPromotions ? copies() : Copy.allOf(cluster.image(), id, Map.of()));
        } catch (RequestException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "a promotion of link {0} is tried again: {1}",
                    link.name(),
                    e.getMessage());
            return false;
        }
    }

    private List<Copy> copies() throws InterruptedException {
        ClusterImage image = cluster.image();
        return Copy.allOf(image, id, parts.survey().ask());
    }

    private void follow(LinkSet link) throws InterruptedException {
        listProblem = attempt(link, open -> {
            topicProblems = new TopicFollower(cluster, InstantSource.system()).follow(link, open, _ -> true);
            return "";
        });
        List<CopySet> topics = cluster.image().links().copiesOf(id);
        boolean isFinished = !topics.isEmpty()
                && topics.stream().noneMatch(copy -> copy.state().isCopying());
        if (isFinished || topics.isEmpty() || link.scope().groups().isEmpty()) {
            offsetsProblem = "";
            offsetsCopiedAt = OptionalLong.empty();
        } else if (listProblem.isEmpty()) {
            offsetsProblem = attempt(link, open -> copyOffsets(link, open));
        }
        if (isFinished || !(link.scope().copiesAcls() || link.scope().copiesQuotas())) {
            accessProblem = "";
        } else if (listProblem.isEmpty()) {
            accessProblem = attempt(link, open -> new AccessCopier(cluster).copy(link, open));
        }
        followedAs = link;
        followedAt = parts.nanos().getAsLong();
        logChange(link);
    }

    private String copyOffsets(LinkSet link, Source open) throws InterruptedException {
        long start = parts.nanos().getAsLong();
        List<Copy> copying =
                copies().stream().filter(copy -> copy.state().isCopying()).toList();
        String failure = offsets.copy(link, open, copying, false).failure();
        if (failure.isEmpty()) {
            offsetsCopiedAt = OptionalLong.of(start);
        }
        return failure;
    }

    /** What the reading says is wrong, or why it has failed. */
    private String attempt(LinkSet link, SourceConnection.Reading<String> reading) throws InterruptedException {
        try {
            return source.read(link, reading);
        } catch (SourceException | RequestException e) {
            return Refusals.text(e);
        }
    }

    private void logChange(LinkSet link) {
        if (logged.isEmpty() && !listProblem.isEmpty()) {
            LOG.log(System.Logger.Level.WARNING, "link {0} cannot read its source: {1}", link.name(), listProblem);
        } else if (!logged.isEmpty() && listProblem.isEmpty()) {
            LOG.log(System.Logger.Level.INFO, "link {0} reads its source again", link.name());
        }
        logged = listProblem;
    }

    @Override
    public void close() {
        worker.close();
        source.close();
    }
}
