package io.gokafka.tck.source;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceAccess;
import io.gokafka.api.source.SourceBroker;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceTopics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A source cluster in memory. A test fills it, breaks it, and reads it through {@link #connect()}.
 *
 * <p>Thread-safe. Starts no thread.
 */
public final class InMemorySource {
    record Topic(UUID id, List<InMemoryLog> logs, Map<String, String> settings) {}

    final Map<String, Topic> topics = new TreeMap<>();
    final Map<String, Map<TopicPartition, CommittedOffset>> offsets = new TreeMap<>();
    final Map<String, Map<TopicPartition, Long>> startOffsets = new TreeMap<>();
    final Map<String, Map<String, String>> groupSettings = new TreeMap<>();
    volatile BiFunction<String, String, Optional<byte[]>> exports = (_, _) -> Optional.empty();
    final Set<String> unlistedTopics = new HashSet<>();
    final Set<String> groupsWithMembers = new HashSet<>();
    final Set<String> unstableGroups = new HashSet<>();
    volatile Predicate<String> visibleTopics = _ -> true;
    volatile Predicate<String> visibleGroups = _ -> true;
    SourceAccess.Acls acls = new SourceAccess.Acls(List.of(), List.of());
    Map<String, Outcome<SourceBroker>> brokers = Map.of();
    SourceAccess.Quotas quotas = new SourceAccess.Quotas(Map.of(), List.of());
    List<String> users = List.of();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Map<TopicPartition, SourceException> partitionFailures = new HashMap<>();
    private final Map<String, SourceException> groupFailures = new HashMap<>();
    private Optional<SourceException> failure = Optional.empty();
    private long topicsCreated;

    /** A source without topics. */
    public InMemorySource() {}

    /** A new connection. Closing it leaves the data as it is. */
    public Source connect() {
        return new InMemoryConnection(this);
    }

    /** Creates a topic, or replaces it with an empty topic with a new ID. */
    public void createTopic(String name, int partitions, Map<String, String> settings) {
        change(() -> {
            topics.put(name, new Topic(new UUID(1, ++topicsCreated), new ArrayList<>(), new HashMap<>(settings)));
            growTo(name, partitions);
        });
    }

    /** Adds partitions until the topic has this many. */
    public void growTo(String topic, int partitions) {
        change(() -> {
            List<InMemoryLog> logs = topic(topic).logs();
            while (logs.size() < partitions) {
                logs.add(new InMemoryLog());
            }
        });
    }

    /** Changes a setting of a topic. */
    public void configure(String topic, String key, String value) {
        change(() -> topic(topic).settings().put(key, value));
    }

    /** Deletes a topic. */
    public void deleteTopic(String name) {
        change(() -> topics.remove(name));
    }

    /** Omits a topic from the listing, like a broker with stale metadata. Its partitions still respond. */
    public void unlistTopic(String name) {
        change(() -> unlistedTopics.add(name));
    }

    /** Hides all other topics and groups from the listings, like a source whose ACLs allow the link's user only some names. */
    public void showOnly(Predicate<String> topics, Predicate<String> groups) {
        visibleTopics = topics;
        visibleGroups = groups;
    }

    /** The ID of a topic; never {@link SourceTopics#NO_ID}. */
    public UUID topicId(String name) {
        return locked(() -> topic(name).id());
    }

    /** Appends a copy of the batch at the end, in the current leader epoch, and returns its base offset. */
    public long append(TopicPartition partition, RecordBatch batch) {
        return locked(() -> {
            changed.signalAll();
            return log(partition).append(batch);
        });
    }

    /** Leaves a gap of this many offsets at the end. */
    public void skip(TopicPartition partition, long offsets) {
        change(() -> log(partition).skip(offsets));
    }

    /** Removes batches, as compaction does. */
    public void compact(TopicPartition partition, Predicate<RecordBatch> removed) {
        change(() -> log(partition).remove(removed));
    }

    /** Moves the start of a partition. */
    public void deleteBefore(TopicPartition partition, long offset) {
        change(() -> log(partition).deleteBefore(offset));
    }

    /** Begins a new leader epoch. */
    public void elect(TopicPartition partition) {
        change(() -> log(partition).elect());
    }

    /** An unclean election: loses the batch with this offset and all later batches, and begins a new leader epoch. */
    public void loseFrom(TopicPartition partition, long offset) {
        change(() -> log(partition).loseFrom(offset));
    }

    /** Copies of all batches of a partition. */
    public List<RecordBatch> batches(TopicPartition partition) {
        return locked(() -> log(partition).all());
    }

    /** The high watermark of a partition. */
    public long end(TopicPartition partition) {
        return locked(() -> log(partition).end());
    }

    /** Commits an offset of a group. */
    public void commit(String group, TopicPartition partition, CommittedOffset offset) {
        change(() -> offsets.computeIfAbsent(group, _ -> new TreeMap<>()).put(partition, offset));
    }

    /** Sets the first offset that a share group has not finished. */
    public void setStartOffset(String group, TopicPartition partition, long offset) {
        change(() -> startOffsets.computeIfAbsent(group, _ -> new TreeMap<>()).put(partition, offset));
    }

    /** Replaces the settings of a group. */
    public void configureGroup(String group, Map<String, String> settings) {
        change(() -> groupSettings.compute(group, (_, _) -> settings.isEmpty() ? null : Map.copyOf(settings)));
    }

    /** Deletes a group of either type. Its settings stay. */
    public void deleteGroup(String group) {
        change(() -> {
            offsets.remove(group);
            startOffsets.remove(group);
        });
    }

    /** Implements {@link Source#export} with a function of the kind and the part. */
    public void exportBy(BiFunction<String, String, Optional<byte[]>> answers) {
        exports = answers;
    }

    /** Sets whether a group has members. */
    public void setMembers(String group, boolean hasMembers) {
        change(() -> mark(groupsWithMembers, group, hasMembers));
    }

    /** Sets whether an unfinished transaction holds offsets of a group. */
    public void setUnstable(String group, boolean isUnstable) {
        change(() -> mark(unstableGroups, group, isUnstable));
    }

    private void mark(Set<String> marked, String group, boolean isMarked) {
        offsets.computeIfAbsent(group, _ -> new TreeMap<>());
        if (isMarked) {
            marked.add(group);
        } else {
            marked.remove(group);
        }
    }

    /** Replaces the ACLs, quotas and users. */
    public void setAccess(SourceAccess.Acls acls, SourceAccess.Quotas quotas, List<String> users) {
        change(() -> {
            this.acls = acls;
            this.quotas = quotas;
            this.users = users.stream().sorted().toList();
        });
    }

    /** Gives the source one broker that reports what it requires of its clients. */
    public void setBroker(SourceBroker broker) {
        change(() -> brokers = Map.of("1", new Outcome.Answered<>(broker)));
    }

    /** Makes every call fail until {@link #heal()}. */
    public void fail(SourceException failure) {
        change(() -> this.failure = Optional.of(failure));
    }

    /** Makes one partition fail until {@link #heal()}. */
    public void fail(TopicPartition partition, SourceException failure) {
        change(() -> partitionFailures.put(partition, failure));
    }

    /** Makes reading one group's offsets fail until {@link #heal()}. */
    public void failGroup(String group, SourceException failure) {
        change(() -> groupFailures.put(group, failure));
    }

    /** Ends all failures. */
    public void heal() {
        change(() -> {
            failure = Optional.empty();
            partitionFailures.clear();
            groupFailures.clear();
        });
    }

    void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    /** The caller must hold the lock. */
    @SuppressWarnings("WaitNotInLoop") // a fetch may return early without records
    void awaitChange(Duration atMost) {
        try {
            changed.awaitNanos(atMost.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void checkWorks() {
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    void checkWorks(TopicPartition partition) {
        SourceException own = partitionFailures.get(partition);
        if (own != null) {
            throw own;
        }
    }

    void checkGroupWorks(String group) {
        SourceException own = groupFailures.get(group);
        if (own != null) {
            throw own;
        }
    }

    Topic topic(String name) {
        Topic topic = topics.get(name);
        if (topic == null) {
            throw new SourceException.Refused(SourceException.Reason.MISSING, "the source has no topic '" + name + "'");
        }
        return topic;
    }

    InMemoryLog log(TopicPartition partition) {
        List<InMemoryLog> logs = topic(partition.topic()).logs();
        if (partition.partition() >= logs.size()) {
            throw new SourceException.Refused(
                    SourceException.Reason.MISSING, "the source has no partition " + partition);
        }
        return logs.get(partition.partition());
    }
}
