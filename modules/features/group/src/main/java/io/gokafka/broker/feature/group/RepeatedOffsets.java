package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.feature.group.state.ChangeSize;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.hosting.LocalPartitions;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.partition.read.PartitionReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Gatherers;

/**
 * Rewrites committed offsets unchanged, so that readers of {@code __consumer_offsets} find each group's latest commit. Partitions with
 * pending transactional offsets are skipped, because the record would drop those.
 *
 * <p>Threading: {@link #afterTruncations} is single-threaded and blocks.
 */
final class RepeatedOffsets {
    static final Duration INTERVAL = Duration.ofSeconds(30);

    /** The repeated offsets may cause the next truncation themselves. */
    private static final Duration MIN_GAP = Duration.ofMinutes(10);

    /** This many records fit in one batch, even with the longest names and metadata. */
    private static final int MAX_PER_BATCH = 20;

    private record Written(long fromOffset, long nextAllowed) {}

    private final LocalPartitions hosted;
    private final CoordinatorClock clock;
    private final Map<TopicPartition, Written> written = new HashMap<>();

    RepeatedOffsets(LocalPartitions hosted, CoordinatorClock clock) {
        this.hosted = hosted;
        this.clock = clock;
    }

    /** Adds the offsets that take effect with the end of a transaction. Readers do not see an offset while its transaction is open. */
    static Outcome<Boolean> withEnd(Group group, long producerId, Outcome<Boolean> end) {
        if (!end.response() || group.hasLongName()) {
            return end; // the limit on long names must not reject the end of a transaction
        }
        Group after = new Group(group.name());
        group.pending()
                .of(producerId)
                .keySet()
                .forEach(partition -> group.pending()
                        .of(partition)
                        .forEach(offset -> after.apply(new GroupRecord.Pending(group.name(), partition, offset))));
        end.changes().forEach(after::apply);
        List<GroupRecord> all = new ArrayList<>(end.changes());
        all.addAll(records(after, after.offsets().keySet()));
        return ChangeSize.of(all) <= ChangeSize.MAX ? new Outcome<>(all, true) : end;
    }

    /** Unlike Kafka's compacted log, this one is truncated after each snapshot, which would drop the commits of idle groups. */
    void afterTruncations(List<GroupCoordinator> leading) throws InterruptedException {
        for (GroupCoordinator coordinator : leading) {
            TopicPartition name = coordinator.partition();
            Written last = written.getOrDefault(name, new Written(0, clock.deadline(Duration.ZERO)));
            Optional<Long> end = hosted.find(name.topic(), name.partition())
                    .map(LocalPartition::reader)
                    .filter(log -> log.logStartOffset() > last.fromOffset() && clock.isPast(last.nextAllowed()))
                    .map(PartitionReader::highWatermark);
            if (end.isPresent()) {
                written.put(
                        name,
                        new Written(
                                writeAll(coordinator.writer()) ? end.get() : last.fromOffset(),
                                clock.deadline(MIN_GAP)));
            }
        }
    }

    /** Returns false if a write failed, for example after a leader change. */
    static boolean writeAll(GroupWriter writer) throws InterruptedException {
        try {
            for (String name : writer.operations()
                    .readUnconfirmed(
                            state -> state.groups().stream().map(Group::name).toList())
                    .get()) {
                List<TopicPartition> partitions = writer.operations()
                        .readUnconfirmed(
                                state -> List.copyOf(state.group(name).offsets().keySet()))
                        .get();
                for (List<TopicPartition> some : partitions.stream()
                        .gather(Gatherers.windowFixed(MAX_PER_BATCH))
                        .toList()) {
                    writer.decide(name, group -> new Outcome<>(records(group, some), true))
                            .get();
                }
            }
            return true;
        } catch (ExecutionException _) {
            return false;
        }
    }

    private static List<GroupRecord> records(Group group, Collection<TopicPartition> partitions) {
        return partitions.stream()
                .filter(partition -> group.offsets().containsKey(partition)
                        && !group.pending().has(partition))
                .<GroupRecord>map(partition -> new GroupRecord.Offset(
                        group.name(),
                        partition,
                        Optional.ofNullable(group.offsets().get(partition))))
                .toList();
    }
}
