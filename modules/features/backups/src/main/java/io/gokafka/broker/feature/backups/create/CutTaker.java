package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Parallel;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.ClusterDirectory;
import io.gokafka.broker.transfer.PortableState;
import io.gokafka.broker.transfer.StateLayout;
import io.gokafka.broker.transfer.StateParts;
import io.gokafka.common.request.ExportPartition;
import io.gokafka.common.request.HoldCommits;
import io.gokafka.common.request.PinLogs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Takes a consistent cut of the cluster, which contains either all of a transaction's commit markers or none.
 *
 * <p>Each coordinator acknowledges the hold once its earlier commits have their markers. Positions and end offsets are read after that, and
 * each coordinator then confirms that it has decided no commit since. Every commit therefore falls entirely before or after the reads.
 * Positions are read before end offsets, so if a group has processed a record, its output is in the backup.
 *
 * <p>Not thread-safe, and used for one attempt. Throws a retriable {@link RequestException} if the cut is not consistent.
 */
final class CutTaker {
    private static final Duration PIN_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration HOLD_TIMEOUT = Duration.ofSeconds(3);

    /** Exporting many groups can outlast the hold. The cut is still valid if no transaction committed in the meantime. */
    private static final Duration EXPORT_TIMEOUT = Duration.ofSeconds(15);

    /** A partition of an internal topic, and the kind of state to export from it. */
    private record Source(BrokerId leader, int partition, String kind) {}

    private final BackupContext parts;
    private final ClusterCaller cluster;
    private final Scope scope;
    private final Outages outages;
    private final Map<TopicPartition, BrokerId> leaders = new HashMap<>();
    private final UUID attempt = UUID.randomUUID();
    private final Set<BrokerId> pinning = new TreeSet<>();

    CutTaker(BackupContext parts, Scope scope, Outages outages) {
        this.outages = outages;
        this.scope = scope;
        this.parts = parts;
        this.cluster = parts.cluster();
    }

    /** Identifies this attempt's pins. */
    UUID attempt() {
        return attempt;
    }

    Scope scope() {
        return scope;
    }

    /** Leaves the logs pinned, even on failure. */
    Cut take(StoredLogs stored) throws InterruptedException {
        ClusterImage before = cluster.confirmedImage();
        long index = cluster.kernel().metadata().latest().index();
        findLeaders(before);
        List<Source> coordinators = sources(before, TopicNames.TRANSACTION_STATE, "");
        List<Source> groups = groupSources(before);
        pin(before, stored);
        var _ = positions(groups, index); // a coordinator that is down or slow to start must not prolong the hold

        long began = System.nanoTime();
        Map<Source, HoldCommits.Result> held;
        Map<Source, HoldCommits.Result> released;
        Map<String, Map<String, byte[]>> positions;
        Map<BrokerId, List<PinLogs.Noted>> logs;
        try {
            held = hold(coordinators, false);
            positions = positions(groups, index);
            logs = step(PinLogs.Step.NOTE, HOLD_TIMEOUT);
            released = hold(coordinators, true);
        } catch (RequestException e) {
            ClusterCaller.forEach(coordinators, this::releaseQuietly);
            throw e;
        }
        Duration hold = coordinators.isEmpty() ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - began);
        long time = parts.clock().millis();

        require(held.equals(released), "a transaction committed or its coordinator changed");
        var _ = step(PinLogs.Step.CONFIRM, PIN_TIMEOUT);
        ClusterImage after = cluster.confirmedImage();
        require(partitionCounts(before).equals(partitionCounts(after)), "a topic was created, expanded or deleted");
        return new Cut(after, time, hold, logs, positions);
    }

    private static void require(boolean isSo, String otherwise) {
        if (!isSo) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, otherwise + " while the backup was recording log end offsets");
        }
    }

    /** Includes internal topics, because the first transaction or group creates new coordinators. */
    private static Map<UUID, Integer> partitionCounts(ClusterImage image) {
        return image.topics().values().stream()
                .filter(topic -> !BackupsImage.isRestoring(image, topic.id()))
                .collect(Collectors.toMap(ClusterImage.Topic::id, ClusterImage.Topic::partitionCount));
    }

    private List<Source> groupSources(ClusterImage image) {
        List<Source> sources = new ArrayList<>();
        for (PortableState<?> state : parts.states().all()) {
            if (state.layout() instanceof StateLayout.Positions(String topic)) {
                sources.addAll(sources(image, topic, state.kind()));
            }
        }
        return sources;
    }

    private List<Source> sources(ClusterImage image, String topic, String kind) {
        List<Source> sources = new ArrayList<>();
        int count = image.topic(topic).map(ClusterImage.Topic::partitionCount).orElse(0);
        for (int number = 0; number < count; number++) {
            try {
                sources.add(new Source(leaderOf(topic, number), number, kind));
            } catch (RequestException e) {
                scope.leaveOut(
                        "",
                        kind.isEmpty()
                                ? "a transaction may be only partially backed up"
                                : "the offsets of some groups were skipped",
                        e);
            }
        }
        return sources;
    }

    /** The leader of each partition, or an empty list if the topic is left out. */
    private List<BrokerId> leadersOf(ClusterImage.Topic topic) {
        try {
            return IntStream.range(0, topic.partitionCount())
                    .mapToObj(number -> leaderOf(topic.name(), number))
                    .toList();
        } catch (RequestException e) {
            scope.leaveOut(topic.name(), "topic '" + topic.name() + "' was skipped", e);
            return List.of();
        }
    }

    /** Fails while a leaderless partition is still worth waiting for. */
    private void findLeaders(ClusterImage image) {
        ClusterDirectory directory = cluster.kernel().directory();
        List<TopicPartition> leaderless = new ArrayList<>();
        for (ClusterImage.Topic topic : neededTopics(image)) {
            for (int number = 0; number < topic.partitionCount(); number++) {
                TopicPartition partition = new TopicPartition(topic.name(), number);
                directory
                        .leader(topic.name(), number)
                        .filter(directory::isReachable)
                        .ifPresentOrElse(leader -> leaders.put(partition, leader), () -> leaderless.add(partition));
            }
        }
        outages.observe(leaderless);
        if (!outages.awaited().isEmpty()) {
            throw noLeader(outages.awaited().getFirst());
        }
    }

    private List<ClusterImage.Topic> neededTopics(ClusterImage image) {
        List<ClusterImage.Topic> topics = new ArrayList<>(scope.wanted(image));
        image.topic(TopicNames.TRANSACTION_STATE).ifPresent(topics::add);
        for (PortableState<?> state : parts.states().all()) {
            if (state.layout() instanceof StateLayout.Positions(String topic)) {
                image.topic(topic).ifPresent(topics::add);
            }
        }
        return topics;
    }

    private BrokerId leaderOf(String topic, int number) {
        TopicPartition partition = new TopicPartition(topic, number);
        return Optional.ofNullable(leaders.get(partition)).orElseThrow(() -> noLeader(partition));
    }

    private static RequestException noLeader(TopicPartition partition) {
        return new RequestException(ErrorCode.NO_LEADER, "partition " + partition + " has no leader");
    }

    private void pin(ClusterImage image, StoredLogs stored) throws InterruptedException {
        Map<BrokerId, List<PinLogs.Log>> byLeader = new TreeMap<>();
        for (ClusterImage.Topic topic : scope.wanted(image)) {
            List<BrokerId> ofTopic = leadersOf(topic);
            for (int number = 0; number < ofTopic.size(); number++) {
                List<LogObject> objects =
                        stored.of(new PartitionKey(topic.id(), number)).own();
                byLeader.computeIfAbsent(ofTopic.get(number), _ -> new ArrayList<>())
                        .add(
                                objects.isEmpty()
                                        ? new PinLogs.Log(topic.id(), number, 0, 0)
                                        : new PinLogs.Log(
                                                topic.id(),
                                                number,
                                                objects.getLast().end(),
                                                objects.getLast().fingerprint()));
            }
        }
        pinning.addAll(byLeader.keySet());
        Parallel.forEach(byLeader.entrySet(), byLeader.size(), each -> {
            var _ = cluster.ask(each.getKey(), new PinLogs(attempt, PinLogs.Step.PIN, each.getValue()), PIN_TIMEOUT);
        });
    }

    private Map<BrokerId, List<PinLogs.Noted>> step(PinLogs.Step step, Duration timeout) throws InterruptedException {
        return Parallel.map(
                pinning,
                pinning.size(),
                broker -> cluster.ask(broker, new PinLogs(attempt, step, List.of()), timeout)
                        .logs());
    }

    private Map<Source, HoldCommits.Result> hold(List<Source> coordinators, boolean releases)
            throws InterruptedException {
        return Parallel.map(
                coordinators,
                coordinators.size(),
                each -> cluster.ask(each.leader(), new HoldCommits(each.partition(), attempt, releases), HOLD_TIMEOUT));
    }

    private void releaseQuietly(Source coordinator) throws InterruptedException {
        askQuietly(coordinator.leader(), new HoldCommits(coordinator.partition(), attempt, true));
    }

    private Map<String, Map<String, byte[]>> positions(List<Source> sources, long index) throws InterruptedException {
        Map<String, Map<String, byte[]>> byKind = new TreeMap<>();
        Parallel.map(
                        sources,
                        sources.size(),
                        each -> cluster.askWhileReachable(
                                each.leader(),
                                new ExportPartition(each.kind(), each.partition(), index),
                                EXPORT_TIMEOUT))
                .forEach((source, answer) -> byKind.computeIfAbsent(source.kind(), _ -> new TreeMap<>())
                        .putAll(StateParts.of(answer.data())));
        return byKind;
    }

    /** Releases the pins. */
    void release() throws InterruptedException {
        ClusterCaller.forEach(
                pinning, broker -> askQuietly(broker, new PinLogs(attempt, PinLogs.Step.RELEASE, List.of())));
    }

    private void askQuietly(BrokerId broker, Request<?> release) throws InterruptedException {
        try {
            var _ = cluster.ask(broker, release, HOLD_TIMEOUT);
        } catch (RequestException _) {
            // Holds and pins expire anyway.
        }
    }
}
