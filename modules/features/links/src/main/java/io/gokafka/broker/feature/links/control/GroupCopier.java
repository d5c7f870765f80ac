package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceGroups;
import io.gokafka.broker.feature.contract.GroupOffsets;
import io.gokafka.broker.feature.contract.QueuePositions;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.text.Wildcards;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.Marks;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Copies the offsets of a link's consumer groups and the positions of its share groups. Used for one round. */
final class GroupCopier {
    /** The number of groups whose offsets are held in memory at once. */
    private static final int GROUPS_AT_ONCE = 200;

    private final ImportRound round;
    private final Source source;
    private final Set<String> queues = new HashSet<>();

    /** The queues without members, whose finished jobs can be requested. Cleared once the source rejects such a request. */
    private final Set<String> idleQueues = new HashSet<>();

    /** The groups with a position in one of this round's topics. */
    private final Set<String> readers = new TreeSet<>();

    /** The groups that read only other topics, or whose positions are unknown. This round leaves their settings alone. */
    private final Set<String> others = new HashSet<>();

    private final Set<Finding> unplaced = new HashSet<>();

    /**
     * What the source reported about one group.
     *
     * @param <S> the state's value type
     */
    private record Reading<S>(S state, Set<TopicPartition> partitions) {}

    /** Reads a batch of groups. */
    private interface Reader<S> {
        Map<String, Outcome<Reading<S>>> read(List<String> groups) throws InterruptedException;
    }

    GroupCopier(ImportRound round, Source source) {
        this.round = round;
        this.source = source;
    }

    /** Returns whether the source listed its groups. */
    boolean copyPositions() throws InterruptedException {
        boolean hasOffsets = !round.knows(GroupOffsets.class)
                || round.attempt(
                        "group offsets",
                        () -> copy(
                                GroupOffsets.class, "offsets", source.groups().list(), this::offsets));
        boolean hasQueues = !round.knows(QueuePositions.class) || round.attempt("queues", this::copyQueues);
        return hasOffsets && hasQueues;
    }

    private void copyQueues() throws InterruptedException {
        List<SourceGroups.Group> listed = source.groups().shareGroups();
        listed.forEach(group -> queues.add(group.id()));
        listed.stream().filter(group -> !group.hasMembers()).forEach(group -> idleQueues.add(group.id()));
        copy(QueuePositions.class, "positions", listed, this::positions);
    }

    private <S> void copy(Class<S> type, String noun, List<SourceGroups.Group> listed, Reader<S> reader)
            throws InterruptedException {
        Marks copied = round.copiedParts(type);
        PlacedGroups placed = round.placedGroups(type);
        Set<String> busy = listed.stream()
                .filter(SourceGroups.Group::hasMembers)
                .map(SourceGroups.Group::id)
                .collect(Collectors.toSet());
        boolean mayForget = round.mode() == ImportRound.Mode.FOLLOW && round.hasAllPartitions();
        for (List<String> some : chunks(round, listed.stream().map(SourceGroups.Group::id), copied)) {
            Map<String, Outcome<Reading<S>>> answers = reader.read(some);
            Map<String, Reading<S>> readings = relevant(noun, answers, copied);
            Set<String> present = new TreeSet<>(readings.keySet());
            present.retainAll(readers);
            if (round.mode() != ImportRound.Mode.COMPARE) {
                copied.change(present, List.of());
            }
            Set<String> done = ConcurrentHashMap.newKeySet();
            Set<String> places = ConcurrentHashMap.newKeySet();
            ClusterCaller.forEach(readings.entrySet(), each -> {
                String group = each.getKey();
                noteMembers(group, busy.contains(group), each.getValue());
                Reading<S> reading = each.getValue();
                if (round.attempt(what(noun, group), () -> {
                    List<Finding> findings =
                            round.importPart(type, group, reading.state(), finding -> placed.judge(group, finding));
                    places.addAll(placed.marksAfter(group, reading.partitions(), findings));
                })) {
                    done.add(group);
                }
            });
            done.removeAll(present);
            if (round.mode() != ImportRound.Mode.COMPARE) {
                placed.marks().change(places, mayForget ? placed.marksOf(done) : List.of());
            }
            copied.change(List.of(), mayForget ? done : List.of());
            answers.forEach((group, answer) -> noteUnplaced(placed, group, answer));
        }
    }

    /** The groups that have, or once had, positions in the round's topics. */
    private <S> Map<String, Reading<S>> relevant(String noun, Map<String, Outcome<Reading<S>>> answers, Marks copied)
            throws InterruptedException {
        Map<String, Reading<S>> readings = new TreeMap<>();
        for (Map.Entry<String, Outcome<Reading<S>>> answer : answers.entrySet()) {
            String group = answer.getKey();
            boolean isKnown = round.attempt(what(noun, group), () -> {
                Reading<S> reading = answer.getValue().value();
                boolean reads = ofRound(reading).findAny().isPresent();
                if (reads) {
                    readers.add(group);
                } else if (!reading.partitions().isEmpty()) {
                    others.add(group);
                }
                if (reads || copied.all().contains(group)) {
                    readings.put(group, reading);
                }
            });
            if (!isKnown) {
                others.add(group);
            }
        }
        return readings;
    }

    private <S> void noteUnplaced(PlacedGroups placed, String group, Outcome<Reading<S>> answer) {
        if (answer instanceof Outcome.Answered<Reading<S>>(var reading)) {
            placed.unplaced(group, ofRound(reading).map(TopicPartition::topic)).forEach(unplaced::add);
        } else {
            placed.unplaced(group).ifPresent(unplaced::add);
        }
    }

    private void noteMembers(String group, boolean hasMembers, Reading<?> reading) {
        if (hasMembers && (round.mode() == ImportRound.Mode.PROMOTE || round.mode() == ImportRound.Mode.FORCE)) {
            Finding.aboutTopics(
                            Finding.Kind.NOTE,
                            "These groups still had members at the source, and their later commits will not be copied",
                            group,
                            ofRound(reading))
                    .forEach(round::add);
        }
    }

    private Stream<TopicPartition> ofRound(Reading<?> reading) {
        return reading.partitions().stream().filter(partition -> round.mirrors().containsKey(partition.topic()));
    }

    private Map<String, Outcome<Reading<GroupOffsets>>> offsets(List<String> groups) {
        var all = source.groups().offsets(groups);
        var stable = round.mode() == ImportRound.Mode.PROMOTE
                ? source.groups().stableOffsets(groups, round.mirrors().keySet())
                : all;
        return each(groups, group -> {
            Map<TopicPartition, CommittedOffset> offsets = valueOf(stable, group);
            Set<TopicPartition> partitions = new HashSet<>(valueOf(all, group).keySet());
            partitions.addAll(offsets.keySet());
            return new Reading<>(new GroupOffsets(offsets, Set.of()), partitions);
        });
    }

    /** A gokafka source exports complete positions, including delivery attempts and backoffs. */
    private Map<String, Outcome<Reading<QueuePositions>>> positions(List<String> groups) throws InterruptedException {
        Map<String, Outcome<Reading<QueuePositions>>> answers = new TreeMap<>();
        for (String group : groups) {
            try {
                Optional<QueuePositions> exact = round.exported(source, QueuePositions.class, group);
                if (exact.isEmpty()) {
                    var starts = source.groups().startOffsets(groups);
                    return each(groups, id -> reading(withFinishedJobs(id, valueOf(starts, id))));
                }
                answers.put(group, new Outcome.Answered<>(reading(exact.get())));
            } catch (SourceException.Refused e) {
                answers.put(group, new Outcome.Failed<>(e));
            }
        }
        return answers;
    }

    private QueuePositions withFinishedJobs(String group, Map<TopicPartition, Long> starts) {
        Set<TopicPartition> copied = new TreeSet<>(starts.keySet());
        copied.removeIf(partition -> !round.mirrors().containsKey(partition.topic()));
        if (!copied.isEmpty() && idleQueues.contains(group)) {
            try {
                return QueuePositions.of(starts, source.groups().finishedJobs(group, copied));
            } catch (SourceException.Refused e) {
                idleQueues.clear();
                round.add(Finding.of(
                        Finding.Kind.NOTE,
                        "Queue workers may repeat their most recent jobs because " + e.getMessage(),
                        ""));
            }
        }
        return QueuePositions.of(starts, List.of());
    }

    private static Reading<QueuePositions> reading(QueuePositions queue) {
        return new Reading<>(queue, queue.positions().keySet());
    }

    /** The groups that still have no copied position after this round. */
    Set<Finding> unplaced() {
        return unplaced;
    }

    /** The groups whose positions were read. */
    GroupSettingsCopier.Seen seen() {
        return new GroupSettingsCopier.Seen(queues, readers, others);
    }

    /** The matching groups, among the source's and those copied earlier. */
    static List<List<String>> chunks(ImportRound round, Stream<String> ofSource, Marks copied) {
        return Stream.concat(ofSource, copied.all().stream())
                .filter(new Wildcards(round.scope().groups()))
                .distinct()
                .sorted()
                .gather(Gatherers.windowFixed(GROUPS_AT_ONCE))
                .toList();
    }

    private static <T> Map<String, Outcome<T>> each(List<String> groups, Function<String, T> read) {
        Map<String, Outcome<T>> outcomes = new TreeMap<>();
        for (String group : groups) {
            try {
                outcomes.put(group, new Outcome.Answered<>(read.apply(group)));
            } catch (SourceException e) {
                outcomes.put(group, new Outcome.Failed<>(e));
            }
        }
        return outcomes;
    }

    static <T> T valueOf(Map<String, Outcome<T>> outcomes, String group) {
        return Objects.requireNonNull(outcomes.get(group)).value();
    }

    static String what(String noun, String group) {
        return "the " + noun + " of group '" + Printable.text(group) + "'";
    }
}
