package io.gokafka.cli.command.records;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.Consumer;
import io.gokafka.client.ConsumerRecord;
import io.gokafka.client.Topics;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the N records with the newest timestamps among the last N of each partition. It reads backward in growing windows, because markers,
 * compaction and filters leave gaps. Single use, and not thread-safe.
 */
final class LastRecords {
    static final int MAX_RECORDS = 100_000;

    private static final long MAX_BYTES = 128L << 20;
    private static final int RECORD_OVERHEAD = 150;
    private static final int MAX_WINDOW = 100_000;

    private static final Duration POLL = Duration.ofMillis(50);

    private static final Comparator<ConsumerRecord> BY_TIME = Comparator.comparingLong(ConsumerRecord::timestamp)
            .thenComparingLong(ConsumerRecord::offset)
            .thenComparingInt(ConsumerRecord::partition);

    /** A partition's unread offsets, and the matching records in the current window. */
    private static final class Remainder {
        final Deque<ConsumerRecord> window = new ArrayDeque<>();
        final List<OffsetGap> gaps;
        long start;
        long end;
        int taken;

        Remainder(long start, long end, List<OffsetGap> gaps) {
            this.gaps = gaps;
            this.start = start;
            this.end = end;
        }
    }

    private final Topics topics;
    private final Consumer consumer;
    private final int count;
    private final Predicate<ConsumerRecord> isWanted;
    private final Map<TopicPartition, Remainder> rests = new HashMap<>();
    private final PriorityQueue<ConsumerRecord> newest = new PriorityQueue<>(BY_TIME);
    private long bytes;

    LastRecords(Topics topics, Consumer consumer, int count, Predicate<ConsumerRecord> isWanted) {
        this.topics = topics;
        this.consumer = consumer;
        this.count = count;
        this.isWanted = isWanted;
    }

    void add(TopicPartition partition, long start, long end, List<OffsetGap> gaps) {
        if (start < end) {
            rests.put(partition, new Remainder(start, end, gaps));
        }
    }

    /** Returns the oldest first, preserving each partition's order. Changes the consumer's assignment. */
    List<ConsumerRecord> read() {
        for (int size = count / Math.max(1, rests.size()) + 1;
                !rests.isEmpty();
                size = Math.min(4 * size, MAX_WINDOW)) {
            readWindows(size);
            for (Remainder rest : rests.values()) {
                keepNewest(rest);
                rest.end = OffsetGap.stepBack(rest.gaps, rest.end, size);
            }
            rests.values().removeIf(this::isDone);
            skipOlder();
        }
        Map<Integer, Deque<ConsumerRecord>> byPartition = newest.stream()
                .sorted(Comparator.comparingLong(ConsumerRecord::offset))
                .collect(Collectors.groupingBy(ConsumerRecord::partition, Collectors.toCollection(ArrayDeque::new)));
        return newest.stream()
                .sorted(BY_TIME)
                .map(turn -> Objects.requireNonNull(byPartition.get(turn.partition()))
                        .removeFirst())
                .toList();
    }

    private boolean isDone(Remainder rest) {
        return rest.taken == count || rest.end <= rest.start;
    }

    /** Timestamps can be out of order, but the broker knows the offset before which all are too old to qualify. */
    private void skipOlder() {
        long oldest = newest.size() == count ? newest.element().timestamp() : 0;
        if (oldest > 0) {
            rests.forEach((partition, rest) ->
                    rest.start = Math.max(rest.start, topics.offset(partition, new ListOffsets.Query.AtTime(oldest))));
            rests.values().removeIf(this::isDone);
        }
    }

    private void readWindows(int size) {
        Map<TopicPartition, Remainder> open = new HashMap<>(rests);
        consumer.assign(Set.copyOf(open.keySet()));
        open.forEach((partition, rest) ->
                consumer.seek(partition, Math.max(rest.start, OffsetGap.stepBack(rest.gaps, rest.end, size))));
        while (!open.isEmpty()) {
            for (ConsumerRecord record : consumer.poll(POLL)) {
                Remainder rest = open.get(record.topicPartition());
                if (rest != null && record.offset() < rest.end && isWanted.test(record)) {
                    hold(rest, record);
                }
            }
            List<TopicPartition> done = open.entrySet().stream()
                    .filter(each -> consumer.position(each.getKey()) >= each.getValue().end)
                    .map(Map.Entry::getKey)
                    .toList();
            done.forEach(open::remove);
            if (!done.isEmpty() && !open.isEmpty()) {
                consumer.seekToEnd(done);
            }
        }
    }

    private void hold(Remainder rest, ConsumerRecord record) {
        rest.window.addLast(record);
        bytes += sizeOf(record);
        if (rest.window.size() > count - rest.taken) {
            bytes -= sizeOf(rest.window.removeFirst());
        }
        if (bytes > MAX_BYTES) {
            throw CliException.failed("--last can sort at most " + Amounts.bytes(MAX_BYTES)
                    + " of records; request fewer records or a single partition, or use --from");
        }
    }

    private void keepNewest(Remainder rest) {
        while (!rest.window.isEmpty()) {
            ConsumerRecord record = rest.window.removeLast();
            rest.taken++;
            newest.add(record);
            if (newest.size() > count) {
                bytes -= sizeOf(newest.remove());
            }
        }
    }

    private static long sizeOf(ConsumerRecord record) {
        return RECORD_OVERHEAD
                + length(record.key())
                + length(record.value())
                + record.headers().stream()
                        .mapToLong(header -> header.key().length() + length(header.value()))
                        .sum();
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
