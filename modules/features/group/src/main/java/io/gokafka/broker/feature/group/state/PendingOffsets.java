package io.gokafka.broker.feature.group.state;

import io.gokafka.api.TopicPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One group's pending transactional offsets. As in Apache Kafka, the offset written last for a partition wins, whichever transaction ends
 * last. So an offset that takes effect drops those written before it.
 *
 * <p>Not thread-safe.
 */
public final class PendingOffsets {
    /** In write order, with at most one per producer. */
    private final TreeMap<TopicPartition, List<PendingOffset>> byPartition = new TreeMap<>();

    private final Map<Long, Set<TopicPartition>> byProducer = new HashMap<>();
    private int size;
    private long bytes;

    public boolean isEmpty() {
        return byPartition.isEmpty();
    }

    /** The number of pending offsets. */
    public int size() {
        return size;
    }

    /** The estimated heap size of these offsets. */
    long bytes() {
        return bytes;
    }

    /** The partitions with pending offsets. */
    public SortedSet<TopicPartition> partitions() {
        return Collections.unmodifiableSortedSet(byPartition.navigableKeySet());
    }

    /** A partition's pending offsets, in write order. */
    public List<PendingOffset> of(TopicPartition partition) {
        return Collections.unmodifiableList(byPartition.getOrDefault(partition, List.of()));
    }

    /** The offsets of a producer, by partition. */
    public Map<TopicPartition, PendingOffset> of(long producerId) {
        Map<TopicPartition, PendingOffset> found = new TreeMap<>();
        for (TopicPartition partition : byProducer.getOrDefault(producerId, Set.of())) {
            of(partition).stream()
                    .filter(offset -> offset.producerId() == producerId)
                    .forEach(offset -> found.put(partition, offset));
        }
        return found;
    }

    public boolean has(TopicPartition partition) {
        return byPartition.containsKey(partition);
    }

    public boolean has(long producerId) {
        return byProducer.containsKey(producerId);
    }

    public boolean has(long producerId, TopicPartition partition) {
        return byProducer.getOrDefault(producerId, Set.of()).contains(partition);
    }

    /** Whether this end record applies or drops any offset. */
    public boolean isEndedBy(GroupRecord.End end) {
        return byProducer.getOrDefault(end.producerId(), Set.of()).stream()
                .anyMatch(p -> of(p).stream().anyMatch(offset -> offset.isEndedBy(end)));
    }

    /** The producers that a change may leave without pending offsets. */
    Set<Long> producersOf(GroupRecord change) {
        if (isEmpty() && !(change instanceof GroupRecord.Pending)) {
            return Set.of();
        }
        return switch (change) {
            case GroupRecord.Pending(var _, var _, var offset) -> Set.of(offset.producerId());
            case GroupRecord.Offset(var _, var partition, var _) ->
                producersOf(partition).collect(Collectors.toSet());
            case GroupRecord.End end ->
                byProducer.getOrDefault(end.producerId(), Set.of()).stream()
                        .flatMap(this::producersOf)
                        .collect(Collectors.toSet());
            default -> Set.of();
        };
    }

    private Stream<Long> producersOf(TopicPartition partition) {
        return of(partition).stream().map(PendingOffset::producerId);
    }

    /** Adds an offset, replacing the producer's earlier one. */
    void put(TopicPartition partition, PendingOffset offset) {
        List<PendingOffset> all = byPartition.computeIfAbsent(partition, _ -> new ArrayList<>(1));
        size -= all.size();
        bytes -= bytesOf(all);
        all.removeIf(earlier -> earlier.producerId() == offset.producerId());
        all.add(offset);
        size += all.size();
        bytes += bytesOf(all);
        byProducer.computeIfAbsent(offset.producerId(), _ -> new HashSet<>()).add(partition);
    }

    /** Drops all of a partition's pending offsets. */
    void drop(TopicPartition partition) {
        if (has(partition)) {
            drop(partition, of(partition).size());
        }
    }

    /**
     * Ends a transaction.
     *
     * @param committed receives the offsets that take effect
     */
    void end(GroupRecord.End end, BiConsumer<TopicPartition, StoredOffset> committed) {
        for (TopicPartition partition : List.copyOf(byProducer.getOrDefault(end.producerId(), Set.of()))) {
            List<PendingOffset> all = of(partition);
            int position = 0;
            while (all.get(position).producerId() != end.producerId()) {
                position++;
            }
            PendingOffset offset = all.get(position);
            if (!offset.isEndedBy(end)) {
                continue;
            }
            if (end.commits()) {
                committed.accept(partition, offset.offset());
                drop(partition, position + 1);
            } else {
                remove(partition, position);
            }
        }
    }

    /** Drops a partition's oldest pending offsets. */
    private void drop(TopicPartition partition, int count) {
        for (int left = count; left > 0; left--) {
            remove(partition, 0);
        }
    }

    private void remove(TopicPartition partition, int position) {
        List<PendingOffset> all = byPartition.getOrDefault(partition, List.of());
        bytes -= HeapSize.ofPending(all.get(position));
        long producerId = all.remove(position).producerId();
        size--;
        if (all.isEmpty()) {
            byPartition.remove(partition);
        }
        byProducer.computeIfPresent(producerId, (_, partitions) -> {
            partitions.remove(partition);
            return partitions.isEmpty() ? null : partitions;
        });
    }

    private static long bytesOf(List<PendingOffset> offsets) {
        return offsets.stream().mapToLong(HeapSize::ofPending).sum();
    }
}
