package io.gokafka.tck.source;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceAccess;
import io.gokafka.api.source.SourceBroker;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceGroups;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.api.source.SourceReader;
import io.gokafka.api.source.SourceTopics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/** The ports of an {@link InMemorySource}. */
final class InMemoryConnection implements Source {
    private static final String CLUSTER_ID = "in-memory";

    private final InMemorySource source;
    private volatile boolean closed;

    InMemoryConnection(InMemorySource source) {
        this.source = source;
    }

    @Override
    public SourceLogs logs() {
        return new Logs();
    }

    @Override
    public SourceTopics topics() {
        return new Topics();
    }

    @Override
    public SourceGroups groups() {
        return new Groups();
    }

    @Override
    public SourceAccess access() {
        return new Access();
    }

    @Override
    public Optional<byte[]> export(String kind, String part) {
        return ask(() -> source.exports).apply(kind, part);
    }

    @Override
    public void close() {
        source.change(() -> closed = true);
    }

    private <T> T ask(Supplier<T> question) {
        return source.locked(() -> {
            if (closed) {
                throw new SourceException.NoAnswer("the connection to the source is closed");
            }
            source.checkWorks();
            return question.get();
        });
    }

    private <K extends Comparable<K>, T> Map<K, Outcome<T>> askEach(Collection<K> keys, Function<K, T> question) {
        return ask(() -> {
            Map<K, Outcome<T>> outcomes = new TreeMap<>();
            for (K key : keys) {
                try {
                    outcomes.put(key, new Outcome.Answered<>(question.apply(key)));
                } catch (SourceException e) {
                    outcomes.put(key, new Outcome.Failed<>(e));
                }
            }
            return outcomes;
        });
    }

    private InMemoryLog log(TopicPartition partition) {
        source.checkWorks(partition);
        return source.log(partition);
    }

    private final class Logs implements SourceLogs {
        @Override
        public SourceReader openReader(String clusterId) {
            return new Reader(clusterId);
        }

        @Override
        public Map<TopicPartition, Outcome<Bounds>> bounds(Collection<TopicPartition> partitions) {
            return askEach(partitions, partition -> {
                InMemoryLog log = log(partition);
                return new Bounds(source.topic(partition.topic()).id(), log.start(), log.stableEnd(), log.end());
            });
        }

        @Override
        public Map<TopicPartition, Outcome<EpochEnd>> endsOfEpochs(Map<TopicPartition, Integer> epochs) {
            return askEach(
                    epochs.keySet(), partition -> log(partition).endOf(epochs.getOrDefault(partition, NO_EPOCH)));
        }
    }

    private final class Reader implements SourceReader {
        private final String clusterId;
        private int turn;

        Reader(String clusterId) {
            this.clusterId = clusterId;
        }

        @Override
        public Map<TopicPartition, Fetched> fetch(
                Map<TopicPartition, Position> positions, int maxBytes, Duration maxWait) {
            return source.locked(() -> {
                Map<TopicPartition, Fetched> found = read(positions, maxBytes);
                if (found.values().stream()
                        .allMatch(one -> one instanceof Fetched.Batches read
                                && read.batches().isEmpty())) {
                    source.awaitChange(maxWait);
                    return read(positions, maxBytes);
                }
                return found;
            });
        }

        private Map<TopicPartition, Fetched> read(Map<TopicPartition, Position> positions, long room) {
            List<TopicPartition> order = new ArrayList<>(new TreeSet<>(positions.keySet()));
            Collections.rotate(order, turn++);
            Map<TopicPartition, Fetched> found = new TreeMap<>();
            for (TopicPartition partition : order) {
                Fetched one = read(partition, Objects.requireNonNull(positions.get(partition)), room);
                if (one instanceof Fetched.Batches read) {
                    room -= read.batches().stream()
                            .mapToLong(RecordBatch::sizeInBytes)
                            .sum();
                }
                found.put(partition, one);
            }
            return found;
        }

        private Fetched read(TopicPartition partition, Position position, long room) {
            try {
                return ask(() -> {
                    if (!clusterId.equals(CLUSTER_ID)) {
                        throw new SourceException.Refused(SourceException.Reason.MISSING, "another cluster answers");
                    }
                    UUID id = source.topic(partition.topic()).id();
                    return position.topicId().equals(SourceTopics.NO_ID)
                                    || position.topicId().equals(id)
                            ? log(partition).read(position, room)
                            : new Fetched.Recreated(id);
                });
            } catch (SourceException e) {
                return new Fetched.Failed(e);
            }
        }

        @Override
        public void close() {
            source.change(() -> {});
        }
    }

    private final class Topics implements SourceTopics {
        @Override
        public String clusterId() {
            return ask(() -> CLUSTER_ID);
        }

        @Override
        public List<Topic> list() {
            return ask(() -> source.topics.entrySet().stream()
                    .filter(each -> !source.unlistedTopics.contains(each.getKey()))
                    .filter(each -> source.visibleTopics.test(each.getKey()))
                    .map(each -> new Topic(
                            each.getKey(),
                            each.getValue().id(),
                            each.getValue().logs().size(),
                            1,
                            each.getKey().startsWith("__")))
                    .toList());
        }

        @Override
        public List<String> hidden(Collection<String> topics) {
            return ask(
                    () -> topics.stream().filter(source.visibleTopics.negate()).toList());
        }

        @Override
        public Map<String, Outcome<Settings>> settings(Collection<String> topics) {
            return askEach(topics, topic -> {
                Map<String, String> values = source.topic(topic).settings();
                return new Settings(values, values.keySet());
            });
        }

        @Override
        public Map<TopicPartition, Long> sizes(Collection<TopicPartition> partitions) {
            Map<TopicPartition, Long> sizes = new TreeMap<>();
            askEach(partitions, partition -> log(partition).size()).forEach((partition, size) -> {
                if (size instanceof Outcome.Answered<Long>(Long bytes)) {
                    sizes.put(partition, bytes);
                }
            });
            return sizes;
        }
    }

    private final class Groups implements SourceGroups {
        @Override
        public List<Group> list() {
            return ask(() -> source.offsets.keySet().stream()
                    .filter(source.visibleGroups)
                    .map(id -> new Group(id, source.groupsWithMembers.contains(id)))
                    .toList());
        }

        @Override
        public Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> offsets(Collection<String> groups) {
            return askEach(groups, this::offsetsOf);
        }

        @Override
        public Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> stableOffsets(
                Collection<String> groups, Collection<String> topics) {
            return askEach(groups, group -> {
                if (source.unstableGroups.contains(group)) {
                    throw new SourceException.NoAnswer(
                            "an unfinished transaction holds offsets of group '" + group + "'");
                }
                Map<TopicPartition, CommittedOffset> found = offsetsOf(group);
                found.keySet().removeIf(partition -> !topics.contains(partition.topic()));
                return found;
            });
        }

        @Override
        public List<String> hidden(Collection<String> groups) {
            return ask(
                    () -> groups.stream().filter(source.visibleGroups.negate()).toList());
        }

        @Override
        public List<Group> shareGroups() {
            return ask(() -> source.startOffsets.keySet().stream()
                    .filter(source.visibleGroups)
                    .map(id -> new Group(id, false))
                    .toList());
        }

        @Override
        public Map<String, Outcome<Map<TopicPartition, Long>>> startOffsets(Collection<String> groups) {
            return askEach(groups, group -> new TreeMap<>(source.startOffsets.getOrDefault(group, Map.of())));
        }

        @Override
        public List<String> configured() {
            return ask(() -> List.copyOf(source.groupSettings.keySet()));
        }

        @Override
        public Map<String, Outcome<Map<String, String>>> settings(Collection<String> groups) {
            return askEach(groups, group -> source.groupSettings.getOrDefault(group, Map.of()));
        }

        private Map<TopicPartition, CommittedOffset> offsetsOf(String group) {
            source.checkGroupWorks(group);
            return new TreeMap<>(source.offsets.getOrDefault(group, Map.of()));
        }
    }

    private final class Access implements SourceAccess {
        @Override
        public Acls acls() {
            return ask(() -> source.acls);
        }

        @Override
        public Quotas quotas() {
            return ask(() -> source.quotas);
        }

        @Override
        public List<String> users() {
            return ask(() -> source.users);
        }

        @Override
        public Map<String, Outcome<SourceBroker>> brokers() {
            return ask(() -> source.brokers);
        }
    }
}
