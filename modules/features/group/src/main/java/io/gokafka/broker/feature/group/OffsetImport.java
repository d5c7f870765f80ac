package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.broker.feature.contract.GroupOffsets;
import io.gokafka.broker.feature.group.state.ChangeSize;
import io.gokafka.broker.feature.group.state.HeapSize;
import io.gokafka.broker.transfer.ImportTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The changes that make a group's offsets follow those in another cluster. Pure. */
record OffsetImport(Map<TopicPartition, CommittedOffset> put, Set<TopicPartition> removed) {

    /** What is importing the offsets. */
    enum Source {
        LINK,
        RESTORE,
        /** A restore that replaces the offsets of running groups. */
        RESTORE_OVER_CLIENTS
    }
    /** An upper bound on the size of an offset record, excluding its group name and metadata. */
    private static final int OFFSET_BYTES = 350;

    private static final int MAX_CHARACTER_BYTES = 3;

    /**
     * All changes that would make the offsets equal. Offsets are capped at the end of the mirrored log. They carry no leader epoch, because
     * the Java consumer would then ignore this cluster's lower epochs.
     */
    static OffsetImport towards(GroupOffsets there, GroupOffsets here, ImportTerms terms) {
        Map<TopicPartition, CommittedOffset> put = new TreeMap<>();
        there.offsets()
                .forEach((partition, offset) -> terms.end(partition)
                        .filter(_ -> offset.offset() >= 0)
                        .ifPresent(end -> put.put(
                                partition, new CommittedOffset(Math.min(offset.offset(), end), offset.metadata(), 0))));
        Set<TopicPartition> removed = new TreeSet<>(here.offsets().keySet());
        removed.removeIf(
                partition -> put.containsKey(partition) || terms.end(partition).isEmpty());
        return new OffsetImport(put, removed);
    }

    /**
     * The changes that are both needed and allowed. An imported offset may change in any way, but one that a client committed only moves
     * forward.
     */
    OffsetImport allowedBy(GroupOffsets here) {
        Map<TopicPartition, CommittedOffset> allowed = new TreeMap<>(put);
        allowed.entrySet().removeIf(each -> !replaces(each.getValue(), each.getKey(), here));
        Set<TopicPartition> copied = new TreeSet<>(removed);
        copied.removeIf(partition -> !here.copied().contains(partition));
        return new OffsetImport(allowed, copied);
    }

    /** Only the offsets of partitions in which the group has none. */
    OffsetImport missingIn(GroupOffsets here) {
        Map<TopicPartition, CommittedOffset> missing = new TreeMap<>(put);
        missing.keySet().removeAll(here.offsets().keySet());
        return new OffsetImport(missing, Set.of());
    }

    private static boolean replaces(CommittedOffset wanted, TopicPartition partition, GroupOffsets here) {
        CommittedOffset present = here.offsets().get(partition);
        if (present == null) {
            return true;
        }
        if (here.copied().contains(partition)) {
            return !isEqual(wanted, present);
        }
        // In data from early releases, imported offsets are not marked as such.
        return wanted.offset() > present.offset() || (isEqual(wanted, present) && present.term() < 0);
    }

    private static boolean isEqual(CommittedOffset one, CommittedOffset other) {
        return one.offset() == other.offset() && one.metadata().equals(other.metadata());
    }

    /** The partitions whose offsets a client would see change. */
    Stream<TopicPartition> visibleChanges(GroupOffsets here) {
        return partitions().stream().filter(partition -> {
            CommittedOffset wanted = put.get(partition);
            CommittedOffset present = here.offsets().get(partition);
            return wanted == null || present == null || !isEqual(wanted, present);
        });
    }

    /** The heap size of the new offsets, in bytes. */
    long heapBytes(String group, GroupOffsets here) {
        long added = put.entrySet().stream()
                .filter(each -> !here.offsets().containsKey(each.getKey()))
                .mapToLong(each ->
                        HeapSize.ofOffset(group, each.getKey(), each.getValue().metadata()))
                .sum();
        return added > 0 && here.offsets().isEmpty() ? added + HeapSize.ofEmptyGroup(group) : added;
    }

    Set<TopicPartition> partitions() {
        Set<TopicPartition> all = new TreeSet<>(put.keySet());
        all.addAll(removed);
        return all;
    }

    /** Splits the import into pieces that each fit in one batch. */
    List<OffsetImport> pieces(String group) {
        List<OffsetImport> pieces = new ArrayList<>();
        long room = 0;
        for (TopicPartition partition : partitions()) {
            if (room <= 0) {
                pieces.add(new OffsetImport(new TreeMap<>(), new TreeSet<>()));
                room = ChangeSize.MAX / 2;
            }
            CommittedOffset offset = put.get(partition);
            if (offset == null) {
                pieces.getLast().removed.add(partition);
            } else {
                pieces.getLast().put.put(partition, offset);
                room -= (long) MAX_CHARACTER_BYTES * offset.metadata().length();
            }
            room -= OFFSET_BYTES + (long) MAX_CHARACTER_BYTES * group.length();
        }
        return pieces;
    }
}
