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
 * The replicated state machine of the cluster metadata. Its contents change only by replaying a record or restoring a snapshot, which first
 * resets all of them.
 *
 * <p>Threading: as for {@link ReplicatedState}; the {@link #view} that it returns is immutable.
 */
public final class ClusterState implements ReplicatedState {
    /** The cluster remembers this many replaced data directories. */
    private static final int MAX_FENCED = 256;

    /** The current members, including those that are down or being removed. No broker number exceeds {@link #lastNumber}. */
    private final Map<BrokerId, BrokerRegistered> brokers = new HashMap<>();

    /** The existing topics by name. */
    private final TreeMap<String, Topic> topics = new TreeMap<>();

    /** Topic names by id, with exactly one entry for each of {@link #topics}. */
    private final Map<UUID, String> names = new HashMap<>();

    /** The last reported leader of each partition. An entry's term never decreases, and the entry is deleted with its topic. */
    private final Map<PartitionKey, Leader> leaders = new HashMap<>();

    private final GroupConfigs groupConfigs = new GroupConfigs();
    private final GuardedTopics guarded = new GuardedTopics();
    private final UnreadRecords unread = new UnreadRecords();
    private final List<MetadataPart> installed;
    private final DeletedTopics deleted = new DeletedTopics();
    private final SecurityState security = new SecurityState();

    /** The rack of each member that has one. An entry is deleted when its broker is removed. */
    private final Map<BrokerId, String> racks = new HashMap<>();

    /** The replaced data directories, oldest first, without duplicates. Only the last {@link #MAX_FENCED} are kept. */
    private List<UUID> fenced = List.of();

    /** At most one entry per broker and one for the cluster, each with at least one rate. Removing a broker deletes its entry. */
    private List<DescribeThrottles.Throttle> throttles = List.of();

    /** The dynamic settings, cluster-wide and per broker. Removing a broker deletes its settings. */
    private BrokerConfigs brokerConfigs = BrokerConfigs.NONE;

    /** The drained and the lost brokers. Removing a broker clears both marks. */
    private OutOfService outOfService = OutOfService.NONE;

    private MetadataParts parts;

    private UsedOffsetsState usedOffsets = new UsedOffsetsState();

    /** The feature level of the last {@link LevelRaised} record, or {@link FeatureLevel#NONE}. */
    private FeatureLevel level = FeatureLevel.NONE;

    /** Null until the first {@link SecretSet} record. Replaced when the cluster is forked or recovered. */
    private @Nullable ClusterSecret secret;

    /** No producer id at or above this has been allocated. Replay never lowers it. */
    private long nextProducerId;

    /** The highest broker number ever registered, or 0. Snapshots store it separately, because that broker may have been removed. */
    private int lastNumber;

    /** The cached result of {@link #view}, or null if the state may have changed since it was built. */
    private @Nullable ClusterImage published;

    /** The empty state, with the parts of all installed features. */
    public ClusterState() {
        this(MetadataParts.INSTALLED);
    }

    ClusterState(List<MetadataPart> installed) {
        this.installed = installed;
        this.parts = new MetadataParts(installed);
    }

    @Override
    public void replay(Record record) {
        byte[] key = record.key();
        byte[] value = record.value();
        if (key == null || value == null) {
            throw new IllegalStateException(
                    "the metadata record at offset " + record.offset() + " is missing its key or value");
        }
        replay(key, value);
    }

    private void replay(byte[] key, byte[] value) {
        published = null;
        Optional<ClusterRecord> ofFeature = parts.decode(key, value);
        if (ofFeature.isEmpty() && UnreadRecords.takes(key)) {
            unread.add(new StateRecord(key, value));
            return;
        }
        ClusterRecord change = ofFeature.orElseGet(() -> ClusterRecordCodec.decode(key, value));
        apply(change);
        parts.apply(change);
        unread.follow(change);
    }

    @Override
    public FeatureLevel level() {
        return level;
    }

    /** An immutable image of the current state. */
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
                    outOfService,
                    security.view(),
                    Map.copyOf(racks),
                    throttles,
                    guarded.copies(),
                    deleted.view(),
                    usedOffsets.view(),
                    brokerConfigs,
                    guarded.paused(),
                    parts.views(),
                    !unread.isEmpty());
            published = image;
        }
        return image;
    }

    /** The number for the next new broker. Numbers of removed brokers are never reused. */
    public int nextNumber() {
        return lastNumber + 1;
    }

    private void apply(ClusterRecord change) {
        switch (change) {
            case BrokerRegistered r -> {
                brokers.put(r.id(), r);
                lastNumber = Math.max(lastNumber, r.number());
            }
            case ClusterRecord.DirectoryFenced r ->
                fenced = latestFenced(
                        Stream.concat(fenced.stream(), Stream.of(r.directory())).toList());
            case BrokerRemoved r -> {
                brokers.remove(r.id());
                outOfService = outOfService.withDrained(r.id(), false).withLost(r.id(), false);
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
            case ClusterRecord.EndsKept r -> usedOffsets.apply(r);
            case ClusterRecord.TopicRestored r -> usedOffsets.apply(r, names.containsKey(r.topic()));
            case ReplicasAssigned r -> change(r.topic(), topic -> TopicChanges.assign(topic, r));
            case ReplicasMoved r -> change(r.topic(), topic -> TopicChanges.move(topic, r));
            case LeaderChanged r -> changeLeader(r);
            case ProducerIdsTaken r -> nextProducerId = Math.max(nextProducerId, r.next());
            case LevelRaised r -> level = r.level();
            case ClusterRecord.DrainSet r -> outOfService = outOfService.withDrained(r.broker(), r.isDrained());
            case ClusterRecord.LossSet r -> outOfService = outOfService.withLost(r.broker(), r.isLost());
            case ClusterRecord.CopySet r -> guarded.apply(r);
            case ClusterRecord.OwnerDeleted r -> guarded.ownerDeleted(r.id());
            case ClusterRecord.RetentionPaused r -> guarded.apply(r);
            case ClusterRecord.OfFeature _ -> {}
            case SecretSet r -> secret = r.secret();
            case GroupConfigured r -> groupConfigs.apply(r);
            case ClusterRecord.ThrottleSet r -> throttles = ThrottleRecords.apply(throttles, r.throttle());
            case ClusterRecord.BrokerConfigured r -> brokerConfigs = brokerConfigs.with(r.broker(), r.configs());
            case AclsChanged r -> security.apply(r);
            case UserChanged r -> security.apply(r);
            case ClusterRecord.UserDeleted r -> security.apply(r);
            case QuotasChanged r -> security.apply(r);
        }
    }

    private void deleteTopic(UUID id) {
        deleted.add(id);
        String name = names.remove(id);
        if (name != null) {
            topics.remove(name);
            guarded.topicDeleted(id);
            usedOffsets.topicDeleted(id);
            leaders.keySet().removeIf(k -> k.topic().equals(id));
        }
    }

    /** Does nothing if the topic has been deleted in the meantime. */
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

    /** A snapshot is a list of records that rebuild the state. It uses only record kinds that the cluster's feature level allows. */
    @Override
    public byte[] image() {
        List<StateRecord> records = new ArrayList<>(encoded(brokersAndTopics()));
        records.addAll(unread.records());
        // Sorted, so the bytes do not depend on the order in which the features were found.
        Stream.of(outOfService.records(), guarded.records(), parts.records())
                .flatMap(some -> encoded(some).stream())
                .sorted(Comparator.comparingInt(record -> record.key()[0]))
                .forEach(records::add);
        records.addAll(encoded(security.records()));
        racks.forEach((broker, rack) ->
                records.add(ClusterRecordCodec.encode(new ClusterRecord.RackSet(broker, Optional.of(rack)))));
        return toBytes(records);
    }

    private static List<StateRecord> encoded(List<ClusterRecord> records) {
        return records.stream().map(ClusterRecordCodec::encode).toList();
    }

    private List<ClusterRecord> brokersAndTopics() {
        List<ClusterRecord> records = new ArrayList<>(brokers.values());
        records.addAll(deleted.records());
        topics.values().forEach(topic -> records.addAll(TopicChanges.of(topic)));
        records.addAll(usedOffsets.records());
        leaders.forEach((k, l) -> records.add(new LeaderChanged(k.topic(), k.partition(), l.broker(), l.term())));
        records.add(new ProducerIdsTaken(nextProducerId));
        if (!level.equals(FeatureLevel.NONE)) {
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
        return records;
    }

    private byte[] toBytes(List<StateRecord> records) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(lastNumber);
            out.writeInt(records.size());
            for (StateRecord record : records) {
                write(out, record);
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
        outOfService = OutOfService.NONE;
        guarded.clear();
        unread.clear();
        parts = new MetadataParts(installed);
        deleted.clear();
        usedOffsets = new UsedOffsetsState();
        security.clear();
        racks.clear();
        level = FeatureLevel.NONE;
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
                replay(StoredInput.bytes(in), StoredInput.bytes(in));
            }
            StoredInput.end(in);
        } catch (IOException e) {
            throw StoredInput.damaged("the metadata snapshot", e);
        }
    }

    private static void write(DataOutputStream out, StateRecord record) throws IOException {
        out.writeInt(record.key().length);
        out.write(record.key());
        byte[] value = Objects.requireNonNull(record.value());
        out.writeInt(value.length);
        out.write(value);
    }

    /** The most recent {@link #MAX_FENCED} of these directories, without duplicates. */
    public static List<UUID> latestFenced(List<UUID> directories) {
        List<UUID> distinct = directories.stream().distinct().toList();
        return distinct.subList(Math.max(0, distinct.size() - MAX_FENCED), distinct.size());
    }
}
