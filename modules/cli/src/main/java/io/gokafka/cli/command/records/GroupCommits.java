package io.gokafka.cli.command.records;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.Consumer;
import io.gokafka.client.ConsumerRecord;
import io.gokafka.client.RebalanceListener;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Commits each assigned partition's printed position, or its start position: once a second, on revocation and at the end. Output is flushed
 * before each commit, so a crash can repeat records but not lose them. Not thread-safe.
 */
final class GroupCommits implements RebalanceListener {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Consumer consumer;
    private final boolean enabled;
    private final Runnable flush;
    private final Map<TopicPartition, Long> next = new HashMap<>();
    private final Set<TopicPartition> started = new HashSet<>();
    private Deadline due = Deadline.in(INTERVAL);
    private boolean isMember;

    GroupCommits(Consumer consumer, boolean enabled, Runnable flush) {
        this.consumer = consumer;
        this.enabled = enabled;
        this.flush = flush;
    }

    /**
     * Records where reading started in each partition. Without that commit, the next run with {@code --from end} would skip whatever is
     * written in between.
     *
     * @param polled the records of the last poll, before any of them is printed
     */
    void noteStarts(List<ConsumerRecord> polled) {
        if (enabled && !started.containsAll(consumer.assignment())) {
            polled.forEach(record -> noteStart(record.topicPartition(), record.offset()));
            consumer.knownPositions().forEach(this::noteStart);
        }
    }

    private void noteStart(TopicPartition partition, long offset) {
        if (started.add(partition)) {
            next.put(partition, offset);
        }
    }

    @Override
    public void onAssigned(Collection<TopicPartition> partitions) {
        isMember = true;
        started.removeAll(partitions);
    }

    /** Marks a record as printed. */
    void printed(ConsumerRecord record) {
        if (enabled) {
            next.put(record.topicPartition(), record.offset() + 1);
        }
    }

    void commitWhenDue() {
        if (!next.isEmpty() && due.passed()) {
            commit();
        }
    }

    void commit() {
        due = Deadline.in(INTERVAL);
        if (next.isEmpty()) {
            return;
        }
        flush.run();
        try {
            consumer.commit(Map.copyOf(next));
        } catch (RequestException e) {
            boolean isFenced = e.code() == ErrorCode.UNKNOWN_MEMBER
                    || e.code() == ErrorCode.FENCED_MEMBER_EPOCH
                    || e.code() == ErrorCode.STALE_MEMBER_EPOCH;
            if (!isMember || !isFenced) {
                throw e;
            }
            // The partitions were reassigned, and their new owner rereads those records.
        }
        next.clear();
    }

    @Override
    public void onRevoked(Collection<TopicPartition> partitions) {
        commit();
    }

    @Override
    public void onLost(Collection<TopicPartition> partitions) {
        next.keySet().removeAll(partitions);
    }
}
