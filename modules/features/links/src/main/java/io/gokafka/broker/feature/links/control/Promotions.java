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
    interface LastCopy {
        /** Returns the remaining differences. */
        List<Finding> copy(LinkSet link, Source open, List<Copy> copies, ImportRound.Mode mode)
                throws InterruptedException;

        /** The findings of the last periodic sync. */
        List<Finding> known();

        /** The listed groups whose positions have never been copied. */
        List<Finding> unplaced();
    }

    private final LinkParts parts;
    private final ClusterCaller cluster;
    private final SourceConnection source;
    private final LastCopy state;
    private final Map<UUID, Quiet> quiet = new HashMap<>();
    private final Map<UUID, Wait> waits = new ConcurrentHashMap<>();

    Promotions(LinkParts parts, SourceConnection source, LastCopy state) {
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
    boolean pass(LinkSet link, List<Copy> copies) throws InterruptedException {
        List<Copy> catchingUp = inState(copies, CopyState.CATCHING_UP);
        quiet.keySet().retainAll(catchingUp.stream().map(Copy::id).collect(Collectors.toSet()));
        copies.stream().filter(copy -> copy.state() == CopyState.COPYING).forEach(copy -> waits.remove(copy.id()));
        List<LinkDecisions.Step> steps = new ArrayList<>(complete(link, inState(copies, CopyState.SEALING)));
        List<LinkDecisions.Step> forced = force(link, inState(copies, CopyState.FORCING));
        if (!forced.isEmpty()
                && copies.stream().filter(copy -> copy.state().isCopying()).count() == forced.size()) {
            new LinkMarks(cluster, link.id(), SchemaCopier.MARKS).change(List.of(FAILED_OVER), List.of());
        }
        steps.addAll(forced);
        advance(link, steps);
        boolean hasCaughtUp = false;
        for (List<Copy> together : catchingUp.stream()
                .collect(Collectors.groupingBy(copy -> copy.record().outcome(), TreeMap::new, Collectors.toList()))
                .values()) {
            List<LinkDecisions.Step> caughtUp = catchUp(link, together);
            advance(link, caughtUp);
            hasCaughtUp |= !caughtUp.isEmpty();
        }
        return !steps.isEmpty()
                || hasCaughtUp
                || !quiet.isEmpty()
                || inState(copies, CopyState.SEALING).stream().anyMatch(Copy::isComplete);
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
    private List<LinkDecisions.Step> catchUp(LinkSet link, List<Copy> copies) throws InterruptedException {
        if (link.isPaused()) {
            return hold(copies, new Wait("waits for the link to be resumed", true));
        }
        try {
            return source.read(
                    link,
                    open -> areLevel(open, copies)
                                    && copies.stream()
                                                    .filter(this::hasBeenQuiet)
                                                    .count()
                                            == copies.size()
                            ? finish(link, open, copies)
                            : List.of());
        } catch (SourceException | RequestException e) {
            return hold(copies, PromotionRules.sourceFailure(e));
        }
    }

    /** The state is read after the last record, and the end offsets are then compared again. */
    private List<LinkDecisions.Step> finish(LinkSet link, Source open, List<Copy> copies) throws InterruptedException {
        // New source partitions invalidate the steps, because the topic must grow here first.
        Set<String> names = copies.stream().map(Copy::name).collect(Collectors.toSet());
        Map<String, String> problems = new TopicFollower(cluster, parts.clock())
                .follow(link, open, names::contains)
                .problems();
        for (Map.Entry<String, String> problem : problems.entrySet()) {
            return hold(
                    copies,
                    Wait.passing("waits for the source's partitions and settings for " + problem.getKey() + ": "
                            + problem.getValue()));
        }
        List<Finding> findings = state.copy(link, open, copies, ImportRound.Mode.PROMOTE);
        Optional<Wait> wait = PromotionRules.obstacle(findings);
        if (wait.isPresent()) {
            return hold(copies, wait.get());
        }
        return areLevel(open, copies)
                ? copies.stream()
                        .map(copy -> step(copy, CopyState.SEALING, notes(copy, findings)))
                        .toList()
                : List.of();
    }

    private List<String> notes(Copy copy, List<Finding> findings) {
        return Stream.concat(
                        ScheduleCopies.noteOnPause(cluster.image(), copy.name()).stream(),
                        PromotionRules.notes(copy, findings).stream())
                .toList();
    }

    /** Whether every mirror topic has all of the source's records. */
    private boolean areLevel(Source open, List<Copy> copies) {
        Map<TopicPartition, Outcome<SourceLogs.Bounds>> bounds = Copy.bounds(open, copies);
        Map<Copy, Wait> behind = new LinkedHashMap<>();
        copies.forEach(copy -> PromotionRules.obstacleHere(copy)
                .or(() -> ScheduleCopies.obstacle(cluster.image(), copy.name()))
                .or(() -> PromotionRules.obstacle(copy, bounds))
                .ifPresent(wait -> behind.put(copy, wait)));
        if (!behind.isEmpty()) {
            List<String> names = behind.keySet().stream().map(Copy::name).toList();
            Wait ofOthers = new Wait(
                    "will be promoted together with " + LinkErrors.some(names),
                    behind.values().stream().anyMatch(Wait::needsOperator));
            copies.forEach(copy -> hold(List.of(copy), behind.getOrDefault(copy, ofOthers)));
        }
        return behind.isEmpty();
    }

    private boolean hasBeenQuiet(Copy copy) {
        Quiet now = new Quiet(
                copy.partitions().stream().map(CopyStatus::end).toList(),
                parts.nanos().getAsLong());
        Quiet since = quiet.merge(copy.id(), now, (old, _) -> old.ends().equals(now.ends()) ? old : now);
        return now.sinceNanos() - since.sinceNanos() >= QUIET_NANOS;
    }

    /** Returns no steps. */
    private List<LinkDecisions.Step> hold(List<Copy> copies, Wait wait) {
        for (Copy copy : copies) {
            quiet.remove(copy.id());
            waits.put(copy.id(), wait);
        }
        return List.of();
    }

    private List<LinkDecisions.Step> force(LinkSet link, List<Copy> copies) throws InterruptedException {
        Function<Copy, List<String>> notes = copies.isEmpty() ? _ -> List.of() : lastState(link, copies);
        List<LinkDecisions.Step> steps = new ArrayList<>();
        for (Copy copy : copies) {
            List<String> outcome = new ArrayList<>(List.of(FORCED));
            outcome.addAll(notes.apply(copy));
            outcome.addAll(Findings.sentences(
                    state.unplaced(),
                    group -> group.topic().isEmpty() || group.topic().equals(copy.name())));
            steps.add(step(copy, CopyState.SEALING, outcome));
        }
        return steps;
    }

    /** A forced promotion tries once, or not at all if the source is known to be down. */
    private Function<Copy, List<String>> lastState(LinkSet link, List<Copy> copies) throws InterruptedException {
        if (!isWorthAsking(link)) {
            return stale(link, link.isPaused() ? "the link was paused" : "the source did not respond");
        }
        try {
            List<Finding> findings = source.read(link, open -> state.copy(link, open, copies, ImportRound.Mode.FORCE));
            Function<Copy, List<String>> incomplete = stale(link, "a partition was stopped or had no leader");
            return copy -> PromotionRules.obstacleHere(copy).isPresent()
                    ? incomplete.apply(copy)
                    : PromotionRules.notes(copy, findings);
        } catch (SourceException | RequestException e) {
            return stale(link, LinkErrors.text(e));
        }
    }

    /** Also reports what was missing before the source went down. */
    private Function<Copy, List<String>> stale(LinkSet link, String why) {
        List<Finding> missing =
                state.known().stream().filter(Findings::needsOperator).toList();
        List<String> offsets = link.scope().groups().isEmpty() ? List.of() : List.of(PromotionRules.staleOffsets(why));
        return copy -> Stream.concat(offsets.stream(), PromotionRules.notes(copy, missing).stream())
                .toList();
    }

    private List<LinkDecisions.Step> complete(LinkSet link, List<Copy> copies) throws InterruptedException {
        List<Copy> sealed = new ArrayList<>();
        for (Copy copy : copies) {
            if (!copy.isComplete()) {
                waits.put(copy.id(), Wait.passing(PromotionRules.leaderless(copy)));
            } else if (copy.partitions().stream().allMatch(each -> each.state() == CopyStatus.State.PROMOTED)) {
                sealed.add(copy);
            }
        }
        Map<TopicPartition, Outcome<SourceLogs.Bounds>> bounds = sealed.isEmpty() ? Map.of() : lastBounds(link, sealed);
        return sealed.stream()
                .map(copy -> {
                    String outcome = copy.record().outcome();
                    List<String> losses = PromotionRules.losses(copy, bounds, outcome.startsWith(FORCED));
                    return step(
                            copy,
                            CopyState.PROMOTED,
                            Stream.concat(Stream.of(outcome), losses.stream()).toList());
                })
                .toList();
    }

    /** Reveals records that a producer wrote to the source despite the promotion. */
    private Map<TopicPartition, Outcome<SourceLogs.Bounds>> lastBounds(LinkSet link, List<Copy> copies)
            throws InterruptedException {
        try {
            return isWorthAsking(link) ? source.read(link, open -> Copy.bounds(open, copies)) : Map.of();
        } catch (SourceException | RequestException e) {
            return Map.of();
        }
    }

    private boolean isWorthAsking(LinkSet link) {
        return !link.isPaused() && source.problem().isEmpty();
    }

    private static LinkDecisions.Step step(Copy copy, CopyState next, List<String> outcome) {
        return new LinkDecisions.Step(
                copy.record(),
                copy.partitionCount(),
                next,
                String.join(" ", outcome).strip());
    }

    private static List<Copy> inState(List<Copy> copies, CopyState state) {
        return copies.stream().filter(copy -> copy.state() == state).toList();
    }
}
