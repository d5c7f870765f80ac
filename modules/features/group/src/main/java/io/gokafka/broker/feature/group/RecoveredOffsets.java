package io.gokafka.broker.feature.group;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.StoredOffset;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.peer.PartitionLeaders;
import io.gokafka.common.request.DescribeLeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Rewinds a committed offset to the point where its partition resumed after a recovery. New records reuse the offsets of lost ones, so a
 * group that had read the lost records would skip them.
 *
 * <p>Threading: thread-safe. A partition that was never recovered costs one metadata lookup.
 */
final class RecoveredOffsets {
    static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Each offset has up to 12 KiB of metadata, and a batch must stay under 1 MiB. */
    private static final int MAX_PER_BATCH = 50;

    /** The recoveries that a partition's leader reported while the metadata had this term. */
    private record Known(long term, List<DescribeLeaders.Recovery> recoveries) {}

    private final BrokerId self;
    private final Supplier<ClusterImage> metadata;
    private final PartitionLeaders leaders;
    private final Map<PartitionKey, Known> known = new ConcurrentHashMap<>();

    RecoveredOffsets(BrokerId self, Supplier<ClusterImage> metadata, PartitionLeaders leaders) {
        this.self = self;
        this.metadata = metadata;
        this.leaders = leaders;
    }

    /** Does not block. Fails with {@code UNAVAILABLE} until the leader of a recovered partition has responded once. */
    CompletableFuture<FetchOffsets.Result> correct(FetchOffsets.Result stored) {
        ClusterImage image = metadata.get();
        Map<PartitionKey, TopicPartition> recovered = new HashMap<>();
        stored.offsets()
                .forEach((name, offset) -> image.topic(name.topic())
                        .map(topic -> new PartitionKey(topic.id(), name.partition()))
                        .filter(key -> ReplicaGroup.wasLedAloneBetween(offset.term(), termOf(key, image)))
                        .ifPresent(key -> recovered.put(key, name)));
        if (recovered.isEmpty()) {
            return CompletableFuture.completedFuture(stored);
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    learn(recovered.keySet(), image);
                    Map<TopicPartition, CommittedOffset> offsets = new HashMap<>(stored.offsets());
                    recovered.forEach((key, name) -> offsets.computeIfPresent(
                            name,
                            (_, offset) -> rewind(
                                    offset,
                                    current(key, image)
                                            .orElseThrow(() -> new RequestException(
                                                    ErrorCode.UNAVAILABLE,
                                                    "the leader of recovered partition " + name
                                                            + " is not responding yet")))));
                    return new FetchOffsets.Result(offsets, stored.unstable());
                },
                Thread::startVirtualThread);
    }

    /** Stores the corrections, because retention deletes the entry that shows a recovery. Blocks. */
    void storeAll(Collection<GroupCoordinator> coordinators) {
        ClusterImage image = metadata.get();
        Set<PartitionKey> recovered = image.leaders().keySet().stream()
                .filter(key -> ReplicaGroup.wasLedAloneBetween(0, termOf(key, image)))
                .collect(Collectors.toSet());
        if (!recovered.isEmpty() && !coordinators.isEmpty()) {
            learn(recovered, image);
            coordinators.forEach(coordinator -> coordinator.repair(group -> corrections(group, image)));
        }
    }

    private List<GroupRecord> corrections(Group group, ClusterImage image) {
        List<GroupRecord> changes = new ArrayList<>();
        group.offsets()
                .forEach((name, stored) -> stored.topic()
                        .flatMap(topic -> current(new PartitionKey(topic.id(), name.partition()), image))
                        .map(recoveries -> rewind(stored.offset(), recoveries))
                        .filter(offset -> !offset.equals(stored.offset())
                                && !group.pending().has(name)
                                && changes.size() < MAX_PER_BATCH)
                        .ifPresent(offset -> changes.add(new GroupRecord.Offset(
                                group.name(), name, Optional.of(new StoredOffset(offset, stored.topic()))))));
        return changes;
    }

    /** Many clients commit no term, so the time of the commit decides. Pure. */
    static CommittedOffset rewind(CommittedOffset committed, List<DescribeLeaders.Recovery> recoveries) {
        return recoveries.stream()
                .filter(recovery -> committed.offset() > recovery.offset()
                        && committed.term() < recovery.term()
                        && committed.commitTime() < recovery.time())
                .findFirst()
                .map(recovery ->
                        new CommittedOffset(recovery.offset(), committed.metadata(), committed.commitTime(), -1))
                .orElse(committed);
    }

    private void learn(Set<PartitionKey> partitions, ClusterImage image) {
        List<PartitionKey> unknown =
                partitions.stream().filter(key -> current(key, image).isEmpty()).toList();
        if (unknown.isEmpty()) {
            return;
        }
        try {
            var responses = leaders.ask(unknown, self, false);
            known.keySet().retainAll(metadata.get().leaders().keySet());
            responses.forEach((key, leader) -> known.put(key, new Known(termOf(key, image), leader.recoveries())));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<List<DescribeLeaders.Recovery>> current(PartitionKey key, ClusterImage image) {
        return Optional.ofNullable(known.get(key))
                .filter(reported -> !ReplicaGroup.wasLedAloneBetween(reported.term(), termOf(key, image)))
                .map(Known::recoveries);
    }

    private static long termOf(PartitionKey key, ClusterImage image) {
        ClusterImage.Leader leader = image.leaders().get(key);
        return leader == null ? 0 : leader.term();
    }
}
