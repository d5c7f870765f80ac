package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.broker.metadata.ClusterRecord.LinkSet;
import io.gokafka.broker.metadata.CopyState;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Drives the promotions of one link. Each step is a record of the metadata and can be made again, so a new leader of the metadata goes on
 * where the last one has stopped.
 *
 * <p>Threading: for the link's thread; {@link #waits} is for any thread.
 */
final class Promotions {
    private static final System.Logger LOG = System.getLogger(Promotions.class.getName());

    /** Equal ends prove little while producers run. So the ends must also stand still for this time. */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Begins the outcome of a forced promotion. */
    private static final String FORCED = "The promotion was forced.";

    private record Quiet(List<Long> ends, long sinceNanos) {}

    private final ClusterCalls cluster;
    private final SourceConnection source;
    private final OffsetCopier offsets;
    private final LongSupplier nanos;
    private final Map<UUID, Quiet> quiet = new HashMap<>();
    private final Map<UUID, String> waits = new ConcurrentHashMap<>();

    Promotions(ClusterCalls cluster, SourceConnection source, OffsetCopier offsets, LongSupplier nanos) {
        this.cluster = cluster;
        this.source = source;
        this.offsets = offsets;
        this.nanos = nanos;
    }

    /** By the topic's id, what its promotion waits for. */
    Map<UUID, String> waits() {
        return Map.copyOf(waits);
    }

    /** Makes the steps that are possible now. True when a promotion is about to end, so that the next pass should come soon. */
    boolean pass(LinkSet link, List<Copy> copies) throws InterruptedException {
        List<Copy> catchingUp = inState(copies, CopyState.CATCHING_UP);
        quiet.keySet().retainAll(catchingUp.stream().map(Copy::id).collect(Collectors.toSet()));
        copies.stream().filter(copy -> copy.state() == CopyState.COPYING).forEach(copy -> waits.remove(copy.id()));
        List<LinkDecisions.Step> steps = new ArrayList<>(complete(link, inState(copies, CopyState.SEALING)));
        steps.addAll(force(link, inState(copies, CopyState.FORCING)));
        advance(link, steps);
        List<LinkDecisions.Step> caughtUp = catchUp(link, catchingUp);
        advance(link, caughtUp);
        return !steps.isEmpty()
                || !caughtUp.isEmpty()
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
                        "link {0} has promoted the topic {1}. {2}",
                        link.name(),
                        step.seen().name(),
                        step.outcome());
            }
        }
    }

    private List<LinkDecisions.Step> catchUp(LinkSet link, List<Copy> copies) throws InterruptedException {
        if (copies.isEmpty()) {
            return List.of();
        }
        if (link.isPaused()) {
            copies.forEach(copy -> hold(copy, "waits until the link is resumed"));
            return List.of();
        }
        try {
            return source.read(link, open -> {
                List<Copy> ready =
                        level(open, copies).stream().filter(this::hasBeenQuiet).toList();
                return ready.isEmpty() ? List.of() : finish(link, open, ready);
            });
        } catch (SourceException | RequestException e) {
            copies.forEach(copy -> hold(copy, PromotionRules.sourceFailure(e)));
            return List.of();
        }
    }

    /** The offsets are read after the last record, and the ends are compared once more after the offsets. */
    private List<LinkDecisions.Step> finish(LinkSet link, Source open, List<Copy> ready) throws InterruptedException {
        // New partitions of the source drop the step, because the topic grows here first.
        Set<String> names = ready.stream().map(Copy::name).collect(Collectors.toSet());
        Map<String, String> problems =
                new TopicFollower(cluster, InstantSource.system()).follow(link, open, names::contains);
        OffsetCopier.Report report = offsets.copy(link, open, ready, true);
        List<LinkDecisions.Step> steps = new ArrayList<>();
        for (Copy copy : level(open, ready)) {
            if (problems.containsKey(copy.name())) {
                hold(copy, "waits for the source's partitions and settings: " + problems.get(copy.name()));
            } else if (!report.failures().isEmpty()) {
                hold(copy, "waits for the offsets of " + report.failure());
            } else {
                steps.add(step(copy, CopyState.SEALING, PromotionRules.groupNotes(copy, report)));
            }
        }
        return steps;
    }

    /** The copies that have all of the source's records now. */
    private List<Copy> level(Source open, List<Copy> copies) {
        Map<TopicPartition, Outcome<SourceLogs.Bounds>> bounds = bounds(open, copies);
        List<Copy> level = new ArrayList<>();
        for (Copy copy : copies) {
            PromotionRules.obstacle(copy, bounds).ifPresentOrElse(why -> hold(copy, why), () -> level.add(copy));
        }
        return level;
    }

    private boolean hasBeenQuiet(Copy copy) {
        Quiet now = new Quiet(copy.partitions().stream().map(CopyStatus::end).toList(), nanos.getAsLong());
        Quiet since = quiet.merge(copy.id(), now, (old, _) -> old.ends().equals(now.ends()) ? old : now);
        return now.sinceNanos() - since.sinceNanos() >= QUIET_NANOS;
    }

    private void hold(Copy copy, String why) {
        quiet.remove(copy.id());
        waits.put(copy.id(), why);
    }

    private List<LinkDecisions.Step> force(LinkSet link, List<Copy> copies) throws InterruptedException {
        Function<Copy, List<String>> notes = _ -> List.of();
        if (!copies.isEmpty() && !link.scope().groups().isEmpty()) {
            notes = lastOffsets(link, copies);
        }
        List<LinkDecisions.Step> steps = new ArrayList<>();
        for (Copy copy : copies) {
            steps.add(step(
                    copy,
                    CopyState.SEALING,
                    Stream.concat(Stream.of(FORCED), notes.apply(copy).stream()).toList()));
        }
        return steps;
    }

    /** A forced promotion makes one attempt, and none at a source that is known to be gone. */
    private Function<Copy, List<String>> lastOffsets(LinkSet link, List<Copy> copies) throws InterruptedException {
        if (!isWorthAsking(link)) {
            String why = link.isPaused() ? "the link was paused" : "the source did not answer";
            return _ -> List.of(PromotionRules.staleOffsets(why));
        }
        try {
            OffsetCopier.Report report = source.read(link, open -> offsets.copy(link, open, copies, false));
            return copy -> PromotionRules.obstacleHere(copy).isPresent()
                    ? List.of(PromotionRules.staleOffsets("a partition had stopped, or had no leader"))
                    : PromotionRules.groupNotes(copy, report);
        } catch (SourceException | RequestException e) {
            return _ -> List.of(PromotionRules.staleOffsets(Refusals.text(e)));
        }
    }

    private List<LinkDecisions.Step> complete(LinkSet link, List<Copy> copies) throws InterruptedException {
        List<Copy> sealed = new ArrayList<>();
        for (Copy copy : copies) {
            if (!copy.isComplete()) {
                waits.put(copy.id(), PromotionRules.leaderless(copy));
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

    /** Shows the records that a producer has written to the source in spite of the promotion. */
    private Map<TopicPartition, Outcome<SourceLogs.Bounds>> lastBounds(LinkSet link, List<Copy> copies)
            throws InterruptedException {
        try {
            return isWorthAsking(link) ? source.read(link, open -> bounds(open, copies)) : Map.of();
        } catch (SourceException | RequestException e) {
            return Map.of();
        }
    }

    private boolean isWorthAsking(LinkSet link) {
        return !link.isPaused() && source.problem().isEmpty();
    }

    private static Map<TopicPartition, Outcome<SourceLogs.Bounds>> bounds(Source open, List<Copy> copies) {
        return open.logs().bounds(copies.stream().flatMap(Copy::allPartitions).toList());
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
