package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.DescribeThrottles;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.dynamic.BrokerConfigs;
import io.gokafka.broker.metadata.ClusterImage.Leader;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterImage.Topic;
import io.gokafka.broker.metadata.ClusterRecord.AclsChanged;
import io.gokafka.broker.metadata.ClusterRecord.BalanceRecord;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRemoved;
import io.gokafka.broker.metadata.ClusterRecord.GroupConfigured;
import io.gokafka.broker.metadata.ClusterRecord.LeaderChanged;
import io.gokafka.broker.metadata.ClusterRecord.LevelRaised;
import io.gokafka.broker.metadata.ClusterRecord.PartitionsAdded;
import io.gokafka.broker.metadata.ClusterRecord.ProducerIdsTaken;
import io.gokafka.broker.metadata.ClusterRecord.QuotasChanged;
import io.gokafka.broker.metadata.ClusterRecord.ReplicasAssigned;
import io.gokafka.broker.metadata.ClusterRecord.ReplicasMoved;
import io.gokafka.broker.metadata.ClusterRecord.SecretSet;
import io.gokafka.broker.metadata.ClusterRecord.TopicConfigured;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.metadata.ClusterRecord.TopicDeleted;
import io.gokafka.broker.metadata.ClusterRecord.UserChanged;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.ReplicatedState;
import io.gokafka.broker.state.StateRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of the cluster's metadata.
 *
 * <p>Threading: as {@link ReplicatedState}; the {@link #view} that it gives away is immutable.
 */
public final class ClusterState implements ReplicatedState {
    private final Map<BrokerId, BrokerRegistered> brokers = new HashMap<>();
    private final TreeMap<String, Topic> topics = new TreeMap<>();
    private final Map<UUID, String> names = new HashMap<>();
    private final Map<PartitionKey, Leader> leaders = new HashMap<>();
    private final GroupConfigs groupConfigs = new GroupConfigs();
    private final BalanceState balance = new BalanceState();
    private final LinksState links = new LinksState();
    private final DeletedTopics deleted = new DeletedTopics();
    private final SecurityState security = new SecurityState();
    private final Map<BrokerId, String> racks = new HashMap<>();
    private List<UUID> fenced = List.of();
    private List<DescribeThrottles.Throttle> throttles = List.of();
    private BrokerConfigs brokerConfigs = BrokerConfigs.NONE;
    private BackupsImage backups = BackupsImage.EMPTY;
    private FeatureLevel level = FeatureLevel.BASE;
    private @Nullable ClusterSecret secret;
    private long nextProducerId;
    private int lastNumber;
    private @Nullable ClusterImage published;

    @Override
    public void replay(Record record) {
        byte[] key = record.key();
        byte[] value = record.value();
        if (key == null || value == null) {
            throw new IllegalStateException(
                    "the metadata record at offset " + record.offset() + " lacks its key or its value");
        }
        apply(ClusterRecordCodec.decode(key, value));
    }

    @Override
    public FeatureLevel level() {
        return level;
    }

    /** The state now, immutable. */
    public ClusterImage view() {
        ClusterImage image = published;
        if (image == null) {
            List<BrokerRegistered> members = brokers.values().stream()
                    .sorted(Comparator.comparingInt(BrokerRegistered::number))
                    .toList();
            image = new ClusterImage(
                    members,
                    Collections.unmodifiableMap(new TreeMap<>(topics)),
                    Map.copyOf(names),
                    Map.copyOf(leaders),
                    nextProducerId,
                    fenced,
                    level,
                    Optional.ofNullable(secret),
                    groupConfigs.view(),
                    balance.view(),
                    security.view(),
                    Map.copyOf(racks),
                    throttles,
                    links.view(),
                    deleted.view(),
                    brokerConfigs,
                    backups);
            published = image;
        }
        return image;
    }

    /** The number for the next broker; numbers of removed brokers are not used again. */
    int nextNumber() {
        return lastNumber + 1;
    }

    private void apply(ClusterRecord change) {
        published = null;
        switch (change) {
            case BrokerRegistered r -> {
                brokers.put(r.id(), r);
                lastNumber = Math.max(lastNumber, r.number());
            }
            case ClusterRecord.DirectoryFenced r ->
                fenced = ReplacementDecisions.latest(
                        Stream.concat(fenced.stream(), Stream.of(r.directory())).toList());
            case BrokerRemoved r -> {
                brokers.remove(r.id());
                balance.brokerRemoved(r.id());
                racks.remove(r.id());
                brokerConfigs = brokerConfigs.with(Optional.of(r.id()), Map.of());
                throttles = ThrottleRecords.without(throttles, Optional.of(r.id()));
            }
            case ClusterRecord.RackSet r ->
                r.rack().ifPresentOrElse(rack -> racks.put(r.broker(), rack), () -> racks.remove(r.broker()));
            case TopicCreated r -> {
                topics.put(r.name(), new Topic(r));
                names.put(r.id(), r.name());
            }
            case PartitionsAdded r -> change(r.topic(), topic -> TopicChanges.add(topic, r));
            case TopicConfigured r -> change(r.topic(), topic -> TopicChanges.configure(topic, r));
            case ClusterRecord.DelayLowered r -> change(r.topic(), topic -> TopicChanges.lowerDelay(topic, r));
            case TopicDeleted r -> deleteTopic(r.id());
            case ReplicasAssigned r -> change(r.topic(), topic -> TopicChanges.assign(topic, r));
            case ReplicasMoved r -> change(r.topic(), topic -> TopicChanges.move(topic, r));
            case LeaderChanged r -> changeLeader(r);
            case ProducerIdsTaken r -> nextProducerId = Math.max(nextProducerId, r.next());
            case LevelRaised r -> {
                level = r.level();
                balance.levelRaised(level, lastNumber > 0);
            }
            case BalanceRecord r -> balance.apply(r);
            case ClusterRecord.LinkRecord r -> links.apply(r);
            case ClusterRecord.BackupRecord r -> backups = backups.after(r);
            case SecretSet r -> secret = r.secret();
            case GroupConfigured r -> groupConfigs.apply(r);
            case ClusterRecord.ThrottleSet r -> throttles = ThrottleRecords.apply(throttles, r.throttle());
            case ClusterRecord.BrokerConfigured r -> brokerConfigs = brokerConfigs.with(r.broker(), r.configs());
            case AclsChanged r -> security.apply(r);
            case UserChanged r -> security.apply(r);
            case QuotasChanged r -> security.apply(r);
        }
    }

    private void deleteTopic(UUID id) {
        deleted.add(id);
        String name = names.remove(id);
        if (name != null) {
            topics.remove(name);
            balance.topicDeleted(id);
            links.topicDeleted(id);
            backups = backups.withoutTopic(id);
            leaders.keySet().removeIf(k -> k.topic().equals(id));
        }
    }

    /** A topic that is deleted meanwhile is left alone. */
    private void change(UUID id, UnaryOperator<Topic> operation) {
        String name = names.get(id);
        Topic topic = name == null ? null : topics.get(name);
        if (topic != null) {
            topics.put(topic.name(), operation.apply(topic));
        }
    }

    private void changeLeader(LeaderChanged change) {
        if (names.containsKey(change.topic())) {
            leaders.merge(
                    new PartitionKey(change.topic(), change.partition()),
                    new Leader(change.leader(), change.term()),
                    (old, now) -> now.term() >= old.term() ? now : old);
        }
    }

    /** The image is a list of the records that lead to the state: of no kind that the cluster's level does not have. */
    @Override
    public byte[] image() {
        List<ClusterRecord> records = new ArrayList<>(brokers.values());
        records.addAll(deleted.records());
        topics.values().forEach(topic -> records.addAll(TopicChanges.of(topic)));
        leaders.forEach((k, l) -> records.add(new LeaderChanged(k.topic(), k.partition(), l.broker(), l.term())));
        records.add(new ProducerIdsTaken(nextProducerId));
        if (level != FeatureLevel.BASE) {
            records.add(new LevelRaised(level));
        }
        fenced.forEach(directory -> records.add(new ClusterRecord.DirectoryFenced(directory)));
        if (secret != null) {
            records.add(new SecretSet(secret));
        }
        records.addAll(groupConfigs.records());
        throttles.forEach(throttle -> records.add(new ClusterRecord.ThrottleSet(throttle)));
        brokerConfigs
                .owners()
                .forEach(owner -> records.add(new ClusterRecord.BrokerConfigured(owner, brokerConfigs.setFor(owner))));
        records.addAll(balance.records());
        records.addAll(links.records());
        records.addAll(backups.records());

        records.addAll(security.records());
        racks.forEach((broker, rack) -> records.add(new ClusterRecord.RackSet(broker, Optional.of(rack))));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(lastNumber);
            out.writeInt(records.size());
            for (ClusterRecord record : records) {
                write(out, ClusterRecordCodec.encode(record));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    @Override
    public void restore(byte[] image) {
        brokers.clear();
        fenced = List.of();
        topics.clear();
        names.clear();
        leaders.clear();
        groupConfigs.clear();
        brokerConfigs = BrokerConfigs.NONE;
        throttles = List.of();
        balance.clear();
        links.clear();
        backups = BackupsImage.EMPTY;
        deleted.clear();
        security.clear();
        racks.clear();
        level = FeatureLevel.BASE;
        secret = null;
        nextProducerId = 0;
        lastNumber = 0;
        published = null;
        if (image.length == 0) {
            return;
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(image))) {
            lastNumber = in.readInt();
            int count = StoredInput.count(in);
            for (int i = 0; i < count; i++) {
                apply(ClusterRecordCodec.decode(StoredInput.bytes(in), StoredInput.bytes(in)));
            }
            StoredInput.end(in);
        } catch (IOException e) {
            throw StoredInput.damaged("the snapshot of the metadata", e);
        }
    }

    private static void write(DataOutputStream out, StateRecord record) throws IOException {
        out.writeInt(record.key().length);
        out.write(record.key());
        byte[] value = Objects.requireNonNull(record.value());
        out.writeInt(value.length);
        out.write(value);
    }
}
