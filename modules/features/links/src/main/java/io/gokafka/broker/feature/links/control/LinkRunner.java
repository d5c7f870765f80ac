package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.VerifyLink;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinksImage;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.CopyState;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.thread.Worker;
import io.gokafka.broker.transfer.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Does the metadata leader's work for one link. Each link has its own thread, so an unresponsive source delays no other link.
 *
 * <p>Threading: the worker and {@link #verify} take turns; the other methods are thread-safe.
 */
final class LinkRunner implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LinkRunner.class.getName());
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration WHILE_PROMOTING = Duration.ofMillis(100);
    private static final Duration TURN_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CONFIRM_INTERVAL = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(10);

    private final UUID id;
    private final LinkContext parts;
    private final ClusterCaller cluster;
    private final SourceConnection source;
    private final StateCopier state;
    private final SchemaCopier schemas;
    private final Promotions promotions;
    private final Worker worker;
    private final ReentrantLock turn = new ReentrantLock(true);
    private final AtomicLong looksWanted = new AtomicLong();
    private @Nullable LinkSet followedAs;
    private long followedAt;
    private long confirmedAt;
    private final RoundBackoff pause;
    private volatile long looksDone;
    private volatile TopicFollower.Followed topics = TopicFollower.Followed.NOTHING;
    private volatile String listProblem = "";
    private volatile List<Finding> findings = List.of();
    private volatile Map<UUID, PromotionRules.MissingRecords> lacks = Map.of();
    private volatile OptionalLong offsetsCopiedAt = OptionalLong.empty();
    private String logged = "";

    LinkRunner(LinkSet link, LinkContext parts) {
        this.id = link.id();
        this.parts = parts;
        this.cluster = parts.cluster();
        this.source = new SourceConnection(parts.sources());
        this.state = new StateCopier(parts);
        this.pause = new RoundBackoff(parts.interval());
        this.confirmedAt = parts.nanos().getAsLong() - CONFIRM_INTERVAL.toNanos();
        this.schemas = new SchemaCopier(parts);
        this.promotions = new Promotions(parts, source, new Promotions.FinalSync() {
            @Override
            public List<Finding> copy(LinkSet now, Source open, List<MirrorTopic> mirrors, ImportRound.Mode mode)
                    throws InterruptedException {
                ImportRound round = new ImportRound(parts, now, StateCopier.targets(open, mirrors), mode);
                StateCopier.noteUnlisted(round, mirrors);
                var _ = state.copy(round, open);
                schemas.sync(now, mode).findings().forEach(round::add);
                if (mode == ImportRound.Mode.PROMOTE) {
                    new MigrationCheck(cluster, open, now.scope())
                            .beforePromotion(
                                    mirrors.stream().map(MirrorTopic::name).toList())
                            .forEach(round::add);
                }
                return round.findings();
            }

            @Override
            public List<Finding> known() {
                return notes().findings();
            }

            @Override
            public List<Finding> unplaced() {
                return state.unplaced();
            }
        });
        this.worker = Worker.of("link-" + link.name(), TICK, this::pass);
    }

    void begin() {
        worker.begin();
    }

    void wake() {
        worker.wake();
    }

    SchemaCopier schemas() {
        return schemas;
    }

    LinkNotes notes() {
        long now = parts.nanos().getAsLong();
        return new LinkNotes(
                source.problem().isEmpty() ? listProblem : source.problem(),
                offsetsCopiedAt.stream()
                        .map(at -> TimeUnit.NANOSECONDS.toSeconds(now - at))
                        .findFirst(),
                topics,
                Stream.of(findings, schemas.findings(), topics.leftOut())
                        .flatMap(List::stream)
                        .toList(),
                promotions.waits(),
                lacks);
    }

    /** Requests an immediate sync of the source's topics, and waits a limited time for it. */
    void followTopics(Duration atMost) throws InterruptedException {
        long look = looksWanted.incrementAndGet();
        long deadline = parts.nanos().getAsLong() + atMost.toNanos();
        worker.wake();
        while (looksDone < look && parts.nanos().getAsLong() - deadline < 0) {
            Thread.sleep(POLL);
        }
    }

    /** See {@link VerifyLink}. */
    VerifyLink.Result verify(LinkSet link, Predicate<String> wanted) throws InterruptedException {
        if (!turn.tryLock(TURN_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new RequestException(ErrorCode.UNAVAILABLE, "the link is still waiting for its source; try again");
        }
        try {
            return source.read(link, open -> new LinkVerifier(parts, link, open, wanted).run(state, schemas));
        } catch (SourceException e) {
            throw LinkErrors.ofSource(e);
        } finally {
            turn.unlock();
        }
    }

    private void pass() throws InterruptedException {
        Optional<LinkSet> link = LinksImage.of(cluster.image()).link(id).filter(_ -> cluster.leads());
        if (link.isEmpty()) {
            return;
        }
        boolean isPromoting;
        turn.lockInterruptibly();
        try {
            isPromoting = promote(link.get());
            long sinceFollowed = parts.nanos().getAsLong() - followedAt;
            // Clients are waiting for a promotion, so it takes priority over following, but not indefinitely.
            boolean isDue = !link.get().equals(followedAs)
                    || looksDone < looksWanted.get()
                    || sinceFollowed >= (isPromoting ? parts.interval().multipliedBy(3) : pause.next()).toNanos();
            if (isDue && !link.get().isPaused()) {
                follow(link.get());
            }
            confirmStandby(link.get());
        } finally {
            turn.unlock();
        }
        if (isPromoting) {
            Thread.sleep(WHILE_PROMOTING);
            worker.wake();
        }
    }

    /** Tells the source that this cluster has not taken over its schedule topics. After an outage, its deliveries wait for that. */
    private void confirmStandby(LinkSet link) throws InterruptedException {
        long now = parts.nanos().getAsLong();
        if (link.isPaused() || !source.problem().isEmpty() || now - confirmedAt < CONFIRM_INTERVAL.toNanos()) {
            return;
        }
        String self = cluster.kernel().directory().publicClusterId();
        for (String topic : ScheduleMirrors.onStandby(cluster.image(), id)) {
            confirmedAt = now;
            try {
                var _ = source.read(link, open -> open.export(ExportState.STANDBY, topic + " " + self));
            } catch (SourceException.Refused e) {
                LOG.log(System.Logger.Level.DEBUG, "The source rejected a standby of {0}: {1}", topic, e.getMessage());
            } catch (SourceException | RequestException e) {
                return; // the next regular round reports the source's failure
            }
        }
    }

    private boolean promote(LinkSet link) throws InterruptedException {
        boolean hasPromotions = cluster.image().copies().ownedBy(id).stream()
                .anyMatch(mirror -> mirror.state() != CopyState.COPYING && mirror.state() != CopyState.PROMOTED);
        try {
            ClusterImage image = cluster.image();
            return promotions.pass(
                    link,
                    MirrorTopic.allOf(image, id, hasPromotions ? parts.poller().ask() : Map.of()));
        } catch (RequestException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "Promotion on link {0} failed, will retry: {1}",
                    link.name(),
                    e.getMessage());
            return false;
        }
    }

    private void follow(LinkSet link) throws InterruptedException {
        long look = looksWanted.get();
        try {
            source.read(link, open -> {
                try {
                    topics = new TopicFollower(cluster, parts.clock()).follow(link, open, _ -> true);
                    looksDone = look;
                    followState(link, open);
                } catch (SourceException e) {
                    followAcls(link, open);
                    throw e;
                }
                return true;
            });
            listProblem = "";
        } catch (SourceException | RequestException e) {
            listProblem = LinkErrors.text(e);
            pause.afterLackingRound();
        }
        looksDone = look;
        followedAs = link;
        followedAt = parts.nanos().getAsLong();
        logChange(link);
    }

    /** For a round that failed to read the source's topics. That failure is the one to report. */
    private void followAcls(LinkSet link, Source open) throws InterruptedException {
        List<CopySet> all = cluster.image().copies().ownedBy(id);
        List<CopySet> copying =
                all.stream().filter(mirror -> mirror.state().isCopying()).toList();
        if (all.isEmpty() || !copying.isEmpty()) {
            StateCopier.copyAcls(
                    new ImportRound(parts, link, StateCopier.withoutPartitions(copying), ImportRound.Mode.FOLLOW),
                    open);
        }
    }

    private void followState(LinkSet link, Source open) throws InterruptedException {
        long start = parts.nanos().getAsLong();
        ClusterImage image = cluster.image();
        Map<ClusterImage.PartitionKey, CopyStatus> reports = parts.poller().ask();
        List<MirrorTopic> promoted = MirrorTopic.promotedOf(image, id, reports);
        lacks = PromotionRules.lacks(image, promoted, MirrorTopic.presentBounds(open, promoted));
        List<CopySet> all = image.copies().ownedBy(id);
        if (!all.isEmpty() && all.stream().noneMatch(mirror -> mirror.state().isCopying())) {
            offsetsCopiedAt = OptionalLong.empty();
            pause.afterWholeRound();
            return;
        }
        List<MirrorTopic> copying = MirrorTopic.allOf(image, id, reports).stream()
                .filter(mirror -> mirror.state().isCopying())
                .toList();
        pause.notePartitions(
                copying.stream().mapToInt(MirrorTopic::partitionCount).sum());
        ImportRound round = new ImportRound(parts, link, StateCopier.targets(open, copying), ImportRound.Mode.FOLLOW);
        boolean hasGroups = state.copy(round, open);
        findings = round.findings();
        if (copying.isEmpty() || link.scope().groups().isEmpty()) {
            offsetsCopiedAt = OptionalLong.empty();
            pause.afterWholeRound();
        } else if (hasGroups && copying.stream().allMatch(MirrorTopic::isComplete)) {
            offsetsCopiedAt = OptionalLong.of(start);
            pause.afterWholeRound();
        } else {
            pause.afterLackingRound();
        }
        var _ = schemas.sync(link, ImportRound.Mode.FOLLOW);
    }

    private void logChange(LinkSet link) {
        if (logged.isEmpty() && !listProblem.isEmpty()) {
            LOG.log(System.Logger.Level.WARNING, "Link {0} cannot read from its source: {1}", link.name(), listProblem);
        } else if (!logged.isEmpty() && listProblem.isEmpty()) {
            LOG.log(System.Logger.Level.INFO, "Link {0} can read from its source again", link.name());
        }
        logged = listProblem;
    }

    @Override
    public void close() {
        worker.close();
        source.close();
        schemas.close();
    }
}
