package io.gokafka.broker.metadata;

import static io.gokafka.broker.codec.StoredFields.readUuid;
import static io.gokafka.broker.codec.StoredFields.writeUuid;

import io.gokafka.api.OffsetGap;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.metadata.ClusterRecord.EndsKept;
import io.gokafka.broker.metadata.ClusterRecord.TopicRestored;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Replays and encodes the records behind {@link UsedOffsets}. Confined to the thread of its {@link ClusterState}. */
final class UsedOffsetsState {
    private static final int MAX_DELETED_TOPICS = 10_000;
    private static final int MAX_DELETED_PARTITIONS = 100_000;

    private final Recent<String, EndsKept> ends =
            new Recent<>(kept -> kept.ends().size());
    private final Map<UUID, TopicRestored> restored = new TreeMap<>();

    /** Kept because a backup of such a topic may be restored in turn. */
    private final Recent<UUID, TopicRestored> restoredAndDeleted =
            new Recent<>(topic -> topic.gaps().size());

    private @Nullable UsedOffsets published;

    /** Entries about deleted topics, oldest first. The oldest are dropped beyond the limits. */
    private static final class Recent<K, V> {
        final SequencedMap<K, V> entries = new LinkedHashMap<>();
        private final ToIntFunction<V> partitionCount;
        private long partitions;

        Recent(ToIntFunction<V> partitionCount) {
            this.partitionCount = partitionCount;
        }

        void put(K key, V value) {
            V before = entries.putLast(key, value);
            partitions += partitionCount.applyAsInt(value) - (before == null ? 0 : partitionCount.applyAsInt(before));
            while (entries.size() > MAX_DELETED_TOPICS || partitions > MAX_DELETED_PARTITIONS) {
                partitions -= partitionCount.applyAsInt(entries.pollFirstEntry().getValue());
            }
        }
    }

    void apply(EndsKept change) {
        published = null;
        EndsKept before = ends.entries.getOrDefault(change.topic(), change);
        List<Long> highest = IntStream.range(
                        0, Math.max(before.ends().size(), change.ends().size()))
                .mapToObj(partition -> Math.max(before.end(partition), change.end(partition)))
                .toList();
        ends.put(change.topic(), new EndsKept(change.topic(), highest, Math.max(before.term(), change.term())));
    }

    void apply(TopicRestored change, boolean exists) {
        published = null;
        if (exists) {
            restored.put(change.topic(), change);
        } else {
            restoredAndDeleted.put(change.topic(), change);
        }
    }

    void topicDeleted(UUID id) {
        TopicRestored topic = restored.remove(id);
        if (topic != null) {
            apply(topic, false);
        }
    }

    UsedOffsets view() {
        if (published == null) {
            Map<UUID, TopicRestored> all = new HashMap<>(restored);
            all.putAll(restoredAndDeleted.entries);
            published = new UsedOffsets(Map.copyOf(ends.entries), Map.copyOf(all));
        }
        return published;
    }

    /** The records that rebuild this state in a snapshot. They must follow the topics' own records. */
    List<ClusterRecord> records() {
        return Stream.of(ends.entries.values(), restoredAndDeleted.entries.values(), restored.values())
                .<ClusterRecord>flatMap(records -> records.stream())
                .toList();
    }

    static RecordKind write(EndsKept record, DataOutputStream out) throws IOException {
        out.writeUTF(record.topic());
        out.writeInt(record.ends().size());
        for (long end : record.ends()) {
            out.writeLong(end);
        }
        out.writeLong(record.term());
        return RecordKind.ENDS_KEPT;
    }

    static EndsKept readEnds(DataInputStream in) throws IOException {
        String topic = in.readUTF();
        List<Long> ends = new ArrayList<>();
        for (int left = StoredInput.count(in); left > 0; left--) {
            ends.add(in.readLong());
        }
        return new EndsKept(topic, ends, in.readLong());
    }

    static RecordKind write(TopicRestored record, DataOutputStream out) throws IOException {
        writeUuid(out, record.topic());
        out.writeInt(record.gaps().size());
        for (List<OffsetGap> gaps : record.gaps()) {
            out.writeInt(gaps.size());
            for (OffsetGap gap : gaps) {
                out.writeLong(gap.from());
                out.writeLong(gap.to());
            }
        }
        out.writeLong(record.replacedTerm());
        return RecordKind.TOPIC_RESTORED;
    }

    static TopicRestored readRestored(DataInputStream in) throws IOException {
        UUID topic = readUuid(in);
        List<List<OffsetGap>> partitions = new ArrayList<>();
        for (int left = StoredInput.count(in); left > 0; left--) {
            List<OffsetGap> gaps = new ArrayList<>();
            for (int count = StoredInput.count(in); count > 0; count--) {
                gaps.add(new OffsetGap(in.readLong(), in.readLong()));
            }
            partitions.add(List.copyOf(gaps));
        }
        return new TopicRestored(topic, partitions, in.readLong());
    }
}
