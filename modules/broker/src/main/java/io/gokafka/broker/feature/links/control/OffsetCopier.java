package io.gokafka.broker.feature.links.control;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.CopyOffsets;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceGroups;
import io.gokafka.broker.metadata.ClusterRecord.LinkSet;
import io.gokafka.broker.text.Printable;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Copies the committed offsets of a link's groups. For the link's thread on the metadata's leader. */
final class OffsetCopier {
    /** How many groups' offsets are in memory at once. */
    static final int GROUPS_AT_ONCE = 200;

    /**
     * What a round has come to.
     *
     * @param failures by group, why its offsets are not copied; another round may succeed
     * @param busyHere by topic, the groups whose offsets are not copied because the group has members here
     * @param busyAtSource by topic, the groups that have members at the source
     * @param aheadHere by topic, the groups that keep an offset here that is above the source's
     */
    record Report(
            Map<String, String> failures,
            Map<String, Set<String>> busyHere,
            Map<String, Set<String>> busyAtSource,
            Map<String, Set<String>> aheadHere) {
        Report() {
            this(
                    new ConcurrentHashMap<>(),
                    new ConcurrentHashMap<>(),
                    new ConcurrentHashMap<>(),
                    new ConcurrentHashMap<>());
        }

        /** One of the failures; empty when there is none. */
        String failure() {
            return new TreeMap<>(failures)
                    .entrySet().stream()
                            .findFirst()
                            .map(each -> "group '" + Printable.text(each.getKey()) + "': " + each.getValue())
                            .orElse("");
        }
    }

    /** One reading of the source's offsets. The {@code ends} are those of the partitions whose offsets are copied. */
    private record Round(
            long term, long number, Map<String, UUID> topics, Map<TopicPartition, Long> ends, Report report) {}

    private final ClusterCalls cluster;
    private final LongSupplier rounds;
    private final InstantSource clock;

    /** By group, the source's offsets at the last copy. */
    private final Map<String, Map<TopicPartition, Long>> copied = new ConcurrentHashMap<>();

    /** The {@code rounds} rise for as long as the broker runs. */
    OffsetCopier(ClusterCalls cluster, LongSupplier rounds, InstantSource clock) {
        this.cluster = cluster;
        this.rounds = rounds;
        this.clock = clock;
    }

    /**
     * Copies the offsets that the link's groups have in some topics. A partition that has stopped is left out, because the source's offsets may
     * mean other records there. So is a partition without a leader.
     *
     * @param mustBeStable whether a group fails while an open transaction holds offsets of the group
     * @throws SourceException when the source does not list its groups
     */
    Report copy(LinkSet link, Source source, List<Copy> copies, boolean mustBeStable) throws InterruptedException {
        Round round = begin(link.scope().groups().isEmpty() ? List.of() : ofSameTopics(source, copies));
        if (round.ends().isEmpty()) {
            return round.report();
        }
        NamePatterns wanted = new NamePatterns(link.scope().groups());
        List<SourceGroups.Group> groups = source.groups().list().stream()
                .filter(group -> wanted.test(group.id()))
                .toList();
        copied.keySet().retainAll(groups.stream().map(SourceGroups.Group::id).collect(Collectors.toSet()));
        for (List<SourceGroups.Group> some :
                groups.stream().gather(Gatherers.windowFixed(GROUPS_AT_ONCE)).toList()) {
            List<String> ids = some.stream().map(SourceGroups.Group::id).toList();
            Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> offsets = mustBeStable
                    ? source.groups().stableOffsets(ids, round.topics().keySet())
                    : source.groups().offsets(ids);
            // A group has failed until its thread says otherwise.
            ids.forEach(id -> round.report().failures().put(id, "the copy has not ended"));
            ClusterCalls.forEach(some, group -> {
                try {
                    copy(
                            round,
                            group,
                            Objects.requireNonNull(offsets.get(group.id())).value());
                    round.report().failures().remove(group.id());
                } catch (SourceException | RequestException e) {
                    round.report().failures().put(group.id(), Refusals.text(e));
                }
            });
        }
        return round.report();
    }

    /** The offsets of a topic that the source has created anew say nothing about the copy. */
    private static List<Copy> ofSameTopics(Source source, List<Copy> copies) {
        Map<String, UUID> ids = new HashMap<>();
        source.topics().list().forEach(topic -> ids.put(topic.name(), topic.id()));
        return copies.stream()
                .filter(copy -> Stream.ofNullable(ids.get(copy.name())).allMatch(copy::isOf))
                .toList();
    }

    private Round begin(List<Copy> copies) {
        long term = cluster.term();
        if (!cluster.leads()) { // after the term is read: a follower knows the term of the next leader
            throw new RequestException(ErrorCode.NOT_LEADER, "this broker does not lead the metadata any more");
        }
        Round round = new Round(term, rounds.getAsLong(), new HashMap<>(), new HashMap<>(), new Report());
        for (Copy copy : copies) {
            round.topics().put(copy.name(), copy.id());
            copy.partitions().stream()
                    .filter(status -> status.state() != CopyStatus.State.STOPPED)
                    .forEach(status -> round.ends().put(copy.partition(status), status.end()));
        }
        return round;
    }

    private void copy(Round round, SourceGroups.Group group, Map<TopicPartition, CommittedOffset> all)
            throws InterruptedException {
        Map<TopicPartition, CommittedOffset> source = new HashMap<>(all);
        source.keySet().retainAll(round.ends().keySet());
        if (source.isEmpty()) {
            return;
        }
        if (group.hasMembers()) {
            note(round.report().busyAtSource(), group.id(), source.keySet());
        }
        BrokerId coordinator =
                cluster.askHere(new FindCoordinator(group.id())).coordinator().id();
        Map<TopicPartition, CommittedOffset> here = cluster.ask(
                        coordinator, new FetchOffsets(group.id(), Optional.of(List.copyOf(source.keySet()))))
                .offsets();
        Map<TopicPartition, Long> before = copied.computeIfAbsent(group.id(), _ -> new ConcurrentHashMap<>());
        Map<TopicPartition, CommittedOffset> changed = new HashMap<>();
        source.forEach((partition, offset) -> OffsetRules.next(
                        offset,
                        Stream.ofNullable(before.get(partition))
                                .mapToLong(Long::longValue)
                                .findFirst(),
                        Optional.ofNullable(here.get(partition)),
                        round.ends().getOrDefault(partition, 0L),
                        clock.millis())
                .ifPresent(next -> changed.put(partition, next)));
        source.forEach((partition, offset) -> {
            if (!changed.containsKey(partition)
                    && here.getOrDefault(partition, offset).offset() > offset.offset()) {
                note(round.report().aheadHere(), group.id(), Set.of(partition));
            }
        });
        if (!changed.isEmpty()) {
            // A commit that fails may be stored all the same. The source may then go back from these offsets.
            source.forEach((partition, offset) ->
                    before.computeIfPresent(partition, (_, old) -> Math.max(old, offset.offset())));
            commit(round, coordinator, group.id(), changed);
        }
        source.forEach((partition, offset) -> before.put(partition, offset.offset()));
    }

    private void commit(Round round, BrokerId coordinator, String group, Map<TopicPartition, CommittedOffset> offsets)
            throws InterruptedException {
        List<UUID> topics = offsets.keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .flatMap(name -> Stream.ofNullable(round.topics().get(name)))
                .toList();
        try {
            var _ = cluster.ask(coordinator, new CopyOffsets(group, offsets, topics, round.term(), round.number()));
        } catch (RequestException e) {
            // A classic group with members answers so to a commit without a member.
            if (e.code() != ErrorCode.GROUP_NOT_EMPTY && e.code() != ErrorCode.UNKNOWN_MEMBER) {
                throw e;
            }
            note(round.report().busyHere(), group, offsets.keySet());
        }
    }

    private static void note(Map<String, Set<String>> byTopic, String group, Set<TopicPartition> partitions) {
        partitions.forEach(partition -> byTopic.computeIfAbsent(partition.topic(), _ -> ConcurrentHashMap.newKeySet())
                .add(group));
    }
}
