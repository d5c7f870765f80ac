package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.broker.feature.links.control.PromotionRules.Wait;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.metadata.CopyState;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.transfer.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Drives the promotions of one link. Each step is an idempotent metadata record, so a new metadata leader continues where the last one
 * stopped. The topics of one command are detached from their source atomically.
 *
 * <p>Threading: used by the link's thread; {@link #waits} is thread-safe.
 */
final class Promotions {
    private static final System.Logger LOG = System.getLogger(Promotions.class.getName());

    /** Equal end offsets prove little while producers are running, so they must also stay unchanged for this long. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Marks a link whose last topics were promoted by force. If the source comes back, its ACLs and quotas are stale. */
    static final String FAILED_OVER = "failed over";

    /** The prefix of a forced promotion's outcome. */
    private static final String FORCED = "The promotion was forced.";

    private record Quiet(List<Long> ends, long sinceNanos) {}

    /** Copies groups, queues, schemas, ACLs and quotas for the last time. */
    interface FinalSync {
        /** Returns the remaining differences. */
        List<Finding> copy(LinkSet link, Source open, List<MirrorTopic> mirrors, ImportRound.Mode mode)
                throws InterruptedException;

        /** The findings of the last periodic sync. */
        List<Finding> known();

        /** The listed groups whose positions have never been copied. */
        List<Finding> unplaced();
    }

    private final LinkContext parts;
    private final ClusterCaller cluster;
    private final SourceConnection source;
    private final FinalSync state;
    private final Map<UUID, Quiet> quiet = new HashMap<>();
    private final Map<UUID, Wait> waits = new ConcurrentHashMap<>();

    Promotions(LinkContext parts, SourceConnection source, FinalSync state) {
        this.parts = parts;
        this.cluster = parts.cluster();
        this.source = source;
        this.state = state;
    }

    /** What each promotion is waiting for, by topic ID. */
    Map<UUID, Wait> waits() {
        return Map.copyOf(waits);
    }

    /** Takes the steps that are possible now. Returns true if a promotion is about to finish, so that the next pass should follow soon. */
    boolean pass(LinkSet link, List<MirrorTopic> mirrors) throws InterruptedException {
        List<MirrorTopic> catchingUp = inState(mirrors, CopyState.CATCHING_UP);
        quiet.keySet().retainAll(catchingUp.stream().map(MirrorTopic::id).collect(Collectors.toSet()));
        mirrors.stream()
                .filter(mirror -> mirror.state() == CopyState.COPYING)
                .forEach(mirror -> waits.remove(mirror.id()));
        List<LinkDecisions.Step> steps = new ArrayList<>(complete(link, inState(mirrors, CopyState.SEALING)));
        List<LinkDecisions.Step> forced = force(link, inState(mirrors, CopyState.FORCING));
        if (!forced.isEmpty()
                && mirrors.stream().filter(mirror -> mirror.state().isCopying()).count() == forced.size()) {
            new LinkMarks(cluster, link.id(), SchemaCopier.MARKS).change(List.of(FAILED_OVER), List.of());
        }
        steps.addAll(forced);
        advance(link, steps);
        boolean hasCaughtUp = false;
        for (List<MirrorTopic> together : catchingUp.stream()
                .collect(Collectors.groupingBy(mirror -> mirror.record().outcome(), TreeMap::new, Collectors.toList()))
                .values()) {
            List<LinkDecisions.Step> caughtUp = catchUp(link, together);
            advance(link, caughtUp);
            hasCaughtUp |= !caughtUp.isEmpty();
        }
        return !steps.isEmpty()
                || hasCaughtUp
                || !quiet.isEmpty()
                || inState(mirrors, CopyState.SEALING).stream().anyMatch(MirrorTopic::isComplete);
    }

    private void advance(LinkSet link, List<LinkDecisions.Step> steps) throws InterruptedException {
        if (steps.isEmpty()) {
            return;
        }
        cluster.change(image -> LinkDecisions.advance(image, steps));
        for (LinkDecisions.Step step : steps) {
            waits.remove(step.seen().topic());
            if (step.next() == CopyState.PROMOTED) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "Link {0} promoted topic {1}. {2}",
                        link.name(),
                        step.seen().name(),
                        step.outcome());
            }
        }
    }

    /** Either one step for every topic in a promotion, or none. */
    private List<LinkDecisions.Step> catchUp(LinkSet link, List<MirrorTopic> mirrors) throws InterruptedException {
        if (link.isPaused()) {
            return hold(mirrors, new Wait("waits for the link to be resumed", true));
        }
        try {
            return source.read(
                    link,
                    open -> areCaughtUp(open, mirrors)
                                    && mirrors.stream()
                                                    .filter(this::hasBeenQuiet)
                                                    .count()
                                            == mirrors.size()
                            ? finish(link, open, mirrors)
                            : List.of());
        } catch (SourceException | RequestException e) {
            return hold(mirrors, PromotionRules.sourceFailure(e));
        }
    }

    /** The state is read after the last record, and the end offsets are then compared again. */
    private List<LinkDecisions.Step> finish(LinkSet link, Source open, List<MirrorTopic> mirrors)
            throws InterruptedException {
        // New source partitions invalidate the steps, because the topic must grow here first.
        Set<String> names = mirrors.stream().map(MirrorTopic::name).collect(Collectors.toSet());
        Map<String, String> problems = new TopicFollower(cluster, parts.clock())
                .follow(link, open, names::contains)
                .problems();
        for (Map.Entry<String, String> problem : problems.entrySet()) {
            return hold(
                    mirrors,
                    Wait.passing("waits for the source's partitions and settings for " + problem.getKey() + ": "
                            + problem.getValue()));
        }
        List<Finding> findings = state.copy(link, open, mirrors, ImportRound.Mode.PROMOTE);
        Optional<Wait> wait = PromotionRules.obstacle(findings);
        if (wait.isPresent()) {
            return hold(mirrors, wait.get());
        }
        return areCaughtUp(open, mirrors)
                ? mirrors.stream()
                        .map(mirror -> step(mirror, CopyState.SEALING, notes(mirror, findings)))
                        .toList()
                : List.of();
    }

    private List<String> notes(MirrorTopic mirror, List<Finding> findings) {
        return Stream.concat(
                        ScheduleMirrors.noteOnPause(cluster.image(), mirror.name()).stream(),
                        PromotionRules.notes(mirror, findings).stream())
                .toList();
    }

    /** Whether every mirror topic has all of the source's records. */
    private boolean areCaughtUp(Source open, List<MirrorTopic> mirrors) {
        Map<TopicPartition, Outcome<SourceLogs.Bounds>> bounds = MirrorTopic.bounds(open, mirrors);
        Map<MirrorTopic, Wait> behind = new LinkedHashMap<>();
        mirrors.forEach(mirror -> PromotionRules.obstacleHere(mirror)
                .or(() -> ScheduleMirrors.obstacle(cluster.image(), mirror.name()))
                .or(() -> PromotionRules.obstacle(mirror, bounds))
                .ifPresent(wait -> behind.put(mirror, wait)));
        if (!behind.isEmpty()) {
            List<String> names = behind.keySet().stream().map(MirrorTopic::name).toList();
            Wait ofOthers = new Wait(
                    "will be promoted together with " + LinkErrors.some(names),
                    behind.values().stream().anyMatch(Wait::needsOperator));
            mirrors.forEach(mirror -> hold(List.of(mirror), behind.getOrDefault(mirror, ofOthers)));
        }
        return behind.isEmpty();
    }

    private boolean hasBeenQuiet(MirrorTopic mirror) {
        Quiet now = new Quiet(
                mirror.partitions().stream().map(CopyStatus::end).toList(),
                parts.nanos().getAsLong());
        Quiet since = quiet.merge(mirror.id(), now, (old, _) -> old.ends().equals(now.ends()) ? old : now);
        return now.sinceNanos() - since.sinceNanos() >= QUIET_NANOS;
    }

    /** Returns no steps. */
    private List<LinkDecisions.Step> hold(List<MirrorTopic> mirrors, Wait wait) {
        for (MirrorTopic mirror : mirrors) {
            quiet.remove(mirror.id());
            waits.put(mirror.id(), wait);
        }
        return List.of();
    }

    private List<LinkDecisions.Step> force(LinkSet link, List<MirrorTopic> mirrors) throws InterruptedException {
        Function<MirrorTopic, List<String>> notes = mirrors.isEmpty() ? _ -> List.of() : lastState(link, mirrors);
        List<LinkDecisions.Step> steps = new ArrayList<>();
        for (MirrorTopic mirror : mirrors) {
            List<String> outcome = new ArrayList<>(List.of(FORCED));
            outcome.addAll(notes.apply(mirror));
            outcome.addAll(Findings.sentences(
                    state.unplaced(),
                    group -> group.topic().isEmpty() || group.topic().equals(mirror.name())));
            steps.add(step(mirror, CopyState.SEALING, outcome));
        }
        return steps;
    }

    /** A forced promotion tries once, or not at all if the source is known to be down. */
    private Function<MirrorTopic, List<String>> lastState(LinkSet link, List<MirrorTopic> mirrors)
            throws InterruptedException {
        if (!isWorthAsking(link)) {
            return stale(link, link.isPaused() ? "the link was paused" : "the source did not respond");
        }
        try {
            List<Finding> findings = source.read(link, open -> state.copy(link, open, mirrors, ImportRound.Mode.FORCE));
            Function<MirrorTopic, List<String>> incomplete = stale(link, "a partition was stopped or had no leader");
            return mirror -> PromotionRules.obstacleHere(mirror).isPresent()
                    ? incomplete.apply(mirror)
                    : PromotionRules.notes(mirror, findings);
        } catch (SourceException | RequestException e) {
            return stale(link, LinkErrors.text(e));
        }
    }

    /** Also reports what was missing before the source went down. */
    private Function<MirrorTopic, List<String>> stale(LinkSet link, String why) {
        List<Finding> missing =
                state.known().stream().filter(Findings::needsOperator).toList();
        List<String> offsets = link.scope().groups().isEmpty() ? List.of() : List.of(PromotionRules.staleOffsets(why));
        return mirror -> Stream.concat(offsets.stream(), PromotionRules.notes(mirror, missing).stream())
                .toList();
    }

    private List<LinkDecisions.Step> complete(LinkSet link, List<MirrorTopic> mirrors) throws InterruptedException {
        List<MirrorTopic> sealed = new ArrayList<>();
        for (MirrorTopic mirror : mirrors) {
            if (!mirror.isComplete()) {
                waits.put(mirror.id(), Wait.passing(PromotionRules.leaderless(mirror)));
            } else if (mirror.partitions().stream().allMatch(each -> each.state() == CopyStatus.State.PROMOTED)) {
                sealed.add(mirror);
            }
        }
        Map<TopicPartition, Outcome<SourceLogs.Bounds>> bounds = sealed.isEmpty() ? Map.of() : lastBounds(link, sealed);
        return sealed.stream()
                .map(mirror -> {
                    String outcome = mirror.record().outcome();
                    List<String> losses = PromotionRules.losses(mirror, bounds, outcome.startsWith(FORCED));
                    return step(
                            mirror,
                            CopyState.PROMOTED,
                            Stream.concat(Stream.of(outcome), losses.stream()).toList());
                })
                .toList();
    }

    /** Reveals records that a producer wrote to the source despite the promotion. */
    private Map<TopicPartition, Outcome<SourceLogs.Bounds>> lastBounds(LinkSet link, List<MirrorTopic> mirrors)
            throws InterruptedException {
        try {
            return isWorthAsking(link) ? source.read(link, open -> MirrorTopic.bounds(open, mirrors)) : Map.of();
        } catch (SourceException | RequestException e) {
            return Map.of();
        }
    }

    private boolean isWorthAsking(LinkSet link) {
        return !link.isPaused() && source.problem().isEmpty();
    }

    private static LinkDecisions.Step step(MirrorTopic mirror, CopyState next, List<String> outcome) {
        return new LinkDecisions.Step(
                mirror.record(),
                mirror.partitionCount(),
                next,
                String.join(" ", outcome).strip());
    }

    private static List<MirrorTopic> inState(List<MirrorTopic> mirrors, CopyState state) {
        return mirrors.stream().filter(mirror -> mirror.state() == state).toList();
    }
}
