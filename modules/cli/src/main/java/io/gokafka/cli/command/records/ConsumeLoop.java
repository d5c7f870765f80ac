package io.gokafka.cli.command.records;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Metadata;
import io.gokafka.cli.command.shared.ClientAccess;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.PartitionEnds;
import io.gokafka.cli.command.shared.TargetOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.text.StartPosition;
import io.gokafka.client.Consumer;
import io.gokafka.client.ConsumerRecord;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads records into the sink, up to the end offsets at the start or until it is stopped. Not thread-safe. */
final class ConsumeLoop {
    private static final Duration POLL = Duration.ofMillis(500);

    /** A position can reach the end without returning a record, in which case the poll waits for its full timeout. */
    private static final Duration POLL_BEFORE_END = Duration.ofMillis(20);

    /** A dead member's partitions are freed only after its session timeout. */
    private static final Duration ASSIGNMENT_TIMEOUT = Duration.ofSeconds(60);

    private final GokafkaClient client;
    private final Consumer consumer;
    private final RecordSink sink;
    private final Plan plan;
    private final GroupCommits commits;
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private final PartitionEnds partitionEnds;
    private final List<PartitionEnds.End> blocked = new ArrayList<>();
    private final Set<TopicPartition> finished = new HashSet<>();
    private List<TopicPartition> wanted = List.of();
    private Deadline assignmentDeadline = Deadline.in(ASSIGNMENT_TIMEOUT);
    private volatile boolean stopped;

    /**
     * What to read.
     *
     * @param target the topic and optional partition
     * @param start where to start, if specified
     * @param inGroup whether the consumer has a group
     * @param follow whether to keep waiting at the end
     * @param isolation the isolation level
     * @param ranges the offsets to read, which override the target's partition and the start; may be empty
     * @param printed selects the records to print
     * @param last how many of the newest records to read, instead of a start
     * @param times the timestamp range, if the user specified an end
     */
    record Plan(
            TargetOptions.Target target,
            Optional<StartPosition> start,
            boolean inGroup,
            boolean follow,
            Isolation isolation,
            List<OffsetRange> ranges,
            Predicate<Record> printed,
            Optional<Integer> last,
            Optional<TimeRange> times) {}

    ConsumeLoop(GokafkaClient client, Consumer consumer, RecordSink sink, Plan plan) {
        this.client = client;
        this.consumer = consumer;
        this.sink = sink;
        this.plan = plan;
        partitionEnds = new PartitionEnds(client.topics(), plan.isolation());
        commits = new GroupCommits(consumer, plan.inGroup(), sink::flush);
    }

    /** Makes {@link #run} return soon. Thread-safe. */
    void stop() {
        stopped = true;
        consumer.wakeup();
    }

    /** Warns if an open transaction hides requested records. */
    void run(Invocation invocation) {
        java.util.function.Consumer<String> note = text -> invocation.err().println("warning: " + text);
        if (plan.follow()) {
            Thread watcher = Thread.startVirtualThread(() -> partitionEnds.watch(wanted, note));
            try {
                read();
            } finally {
                watcher.interrupt();
            }
            return;
        }
        sink.estimateBy(() -> consumer.assignment().stream()
                .mapToLong(p -> Math.max(0, end(p) - consumer.position(p)))
                .sum());
        read();
        if (!stopped && !sink.isFull()) {
            // A group's next run continues from here, so it misses nothing.
            PartitionEnds.explain(blocked).ifPresent(plan.inGroup() ? note : invocation::warnIncomplete);
        }
    }

    private void read() {
        while (!stopped && !sink.isFull() && (plan.follow() || !atEnd())) {
            List<ConsumerRecord> records = consumer.poll(plan.follow() ? POLL : POLL_BEFORE_END);
            commits.noteStarts(records);
            records.forEach(this::hand);
            if (plan.follow() || records.isEmpty()) {
                sink.flush(); // someone may be watching
            }
            commits.commitWhenDue();
        }
        sink.flush();
        commits.noteStarts(List.of());
        commits.commit();
    }

    /** Must be called first. Waits for the cluster, and cannot be stopped. */
    void begin() {
        Metadata.Topic topic = client.topics().describe(plan.target().topic()); // fails if the topic does not exist
        if (!plan.ranges().isEmpty()) {
            beginRanges(topic);
            return;
        }
        List<TopicPartition> partitions = partitions(topic);
        wanted = partitions;
        if (plan.inGroup() && plan.target().partition().isEmpty()) {
            consumer.subscribe(List.of(topic.name()), commits);
            return;
        }
        if (!plan.follow() || plan.last().isPresent()) {
            findEnds(partitions);
        }
        if (plan.last().isPresent()) {
            writeLast(partitions, plan.last().get());
            return;
        }
        consumer.assign(partitions);

        if (!plan.inGroup()) {
            seek(partitions, plan.start().orElseGet(StartPosition.Beginning::new));
        }
    }

    /** Leaves the consumer at the end offsets, where {@code --follow} continues. */
    private void writeLast(List<TopicPartition> partitions, int count) {
        LastRecords last = new LastRecords(client.topics(), consumer, count, this::isPrinted);
        partitions.forEach(p -> last.add(
                p,
                client.topics().offset(p, new ListOffsets.Query.Earliest()),
                end(p),
                new ClientAccess(client).latest(p).gaps()));
        last.read().stream().takeWhile(_ -> !sink.isFull()).forEach(sink::write);
        sink.flush();
        consumer.assign(partitions);
        partitions.forEach(p -> consumer.seek(p, end(p)));
    }

    private boolean isPrinted(ConsumerRecord record) {
        return plan.times().map(range -> range.has(record.timestamp())).orElse(true)
                && plan.printed().test(record.record());
    }

    private void beginRanges(Metadata.Topic topic) {
        Map<TopicPartition, OffsetRange> ranges = new LinkedHashMap<>();
        for (OffsetRange range : plan.ranges()) {
            if (range.partition() >= topic.partitions().size()) {
                throw CliException.failed(TargetOptions.noPartition(topic, range.partition()));
            }
            ranges.put(new TopicPartition(topic.name(), range.partition()), range);
        }
        wanted = List.copyOf(ranges.keySet());
        if (!plan.follow()) {
            findEnds(wanted);
        }
        consumer.assign(wanted);
        ranges.forEach((partition, range) -> seekTo(List.of(partition), range.first()));
    }

    private List<TopicPartition> partitions(Metadata.Topic topic) {
        int chosen = plan.target().partition().orElse(0);
        if (chosen >= topic.partitions().size()) {
            throw CliException.failed(TargetOptions.noPartition(topic, chosen));
        }
        return topic.partitions().stream()
                .map(Metadata.Partition::partition)
                .filter(p -> plan.target().partition().isEmpty() || p == chosen)
                .map(p -> new TopicPartition(topic.name(), p))
                .toList();
    }

    private void seek(List<TopicPartition> partitions, StartPosition start) {
        switch (start) {
            case StartPosition.Beginning() -> consumer.seekToBeginning(partitions);
            case StartPosition.End() -> consumer.seekToEnd(partitions);
            case StartPosition.AtOffset(long offset) -> seekTo(partitions, offset);
            case StartPosition.AtTime _ ->
                partitions.forEach(p -> consumer.seek(p, client.topics().offset(p, start.query())));
        }
    }

    private void seekTo(List<TopicPartition> partitions, long offset) {
        if (partitions.size() > 1) {
            throw CliException.usage("--from OFFSET requires a single partition, but the topic has " + partitions.size()
                    + "; specify --partition, or start from a time");
        }
        TopicPartition partition = partitions.getFirst();
        long first = client.topics().offset(partition, new ListOffsets.Query.Earliest());
        long last = client.topics().offset(partition, new ListOffsets.Query.Latest());
        if (offset < first || offset > last) {
            throw CliException.failed("offset " + offset + " is out of range; " + partition + " starts at offset "
                    + first + " and ends at " + last);
        }
        consumer.seek(partition, offset);
    }

    private void hand(ConsumerRecord record) {
        boolean isBeforeEnd = plan.follow() || record.offset() < end(record.topicPartition());
        if (!isBeforeEnd
                && (!plan.ranges().isEmpty() || plan.times().isPresent())
                && finished.add(record.topicPartition())) {
            consumer.seekToEnd(List.of(record.topicPartition())); // the rest of the partition may be large
        }
        if (isBeforeEnd && !sink.isFull() && isPrinted(record)) {
            sink.write(record);
            commits.printed(record);
        }
    }

    /** Uses positions rather than records, because the last offset may be a control record that is never returned. */
    private boolean atEnd() {
        Set<TopicPartition> assigned = consumer.assignment();
        if (!assigned.isEmpty()) {
            assignmentDeadline = Deadline.in(ASSIGNMENT_TIMEOUT);
        } else if (assignmentDeadline.passed()) {
            throw CliException.failed("no partitions were assigned within " + ASSIGNMENT_TIMEOUT.toSeconds()
                    + " s; the group may have more members than partitions; see 'gokafka groups describe'");
        }
        return !assigned.isEmpty() && assigned.stream().allMatch(p -> consumer.position(p) >= end(p));
    }

    /** The offset at which reading stops, fixed when the partition is first seen. */
    private long end(TopicPartition partition) {
        if (!ends.containsKey(partition)) {
            findEnds(Stream.concat(Stream.of(partition), consumer.assignment().stream())
                    .filter(p -> !ends.containsKey(p))
                    .distinct()
                    .toList());
        }
        return Objects.requireNonNull(ends.get(partition));
    }

    private void findEnds(List<TopicPartition> partitions) {
        for (PartitionEnds.End end : partitionEnds.of(partitions)) {
            long limit = requestedEnd(end.partition());
            ends.put(end.partition(), Math.min(end.readable(), limit));
            if (end.isBlocked() && end.readable() < limit) {
                blocked.add(end);
            }
        }
    }

    /** Any record may have an early timestamp, so a time range ends a partition early only if the user says that timestamps are ordered. */
    private long requestedEnd(TopicPartition partition) {
        return plan.times()
                .filter(TimeRange::isOrdered)
                .map(range ->
                        client.topics().offset(partition, new ListOffsets.Query.AtTime(Math.max(0, range.until()))))
                .orElseGet(() -> plan.ranges().stream()
                        .filter(range -> range.partition() == partition.partition())
                        .mapToLong(range -> Math.min(range.last().orElse(Long.MAX_VALUE), Long.MAX_VALUE - 1) + 1)
                        .findAny()
                        .orElse(Long.MAX_VALUE));
    }
}
