package io.gokafka.broker.metadata;

import static io.gokafka.broker.codec.StoredFields.readConfigs;
import static io.gokafka.broker.codec.StoredFields.readUuid;
import static io.gokafka.broker.codec.StoredFields.writeConfigs;
import static io.gokafka.broker.codec.StoredFields.writeUuid;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRemoved;
import io.gokafka.broker.metadata.ClusterRecord.GroupConfigured;
import io.gokafka.broker.metadata.ClusterRecord.LeaderChanged;
import io.gokafka.broker.metadata.ClusterRecord.LevelRaised;
import io.gokafka.broker.metadata.ClusterRecord.PartitionsAdded;
import io.gokafka.broker.metadata.ClusterRecord.ProducerIdsTaken;
import io.gokafka.broker.metadata.ClusterRecord.ReplicasAssigned;
import io.gokafka.broker.metadata.ClusterRecord.ReplicasMoved;
import io.gokafka.broker.metadata.ClusterRecord.SecretSet;
import io.gokafka.broker.metadata.ClusterRecord.TopicConfigured;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.metadata.ClusterRecord.TopicDeleted;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.StateRecord;
import io.gokafka.broker.topic.LoweredDelay;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The log format of metadata records. The key identifies the {@link RecordKind}, and the value holds the fields in order, as
 * {@link DataOutputStream} writes them. Lists and maps begin with their size as an int.
 */
public final class ClusterRecordCodec {
    private ClusterRecordCodec() {}

    /** Encodes a kernel or feature record, tagged with the feature level that it requires. */
    public static StateRecord encode(ClusterRecord record) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            if (record instanceof ClusterRecord.OfFeature ofFeature) {
                MetadataPart.Kind kind = ofFeature.writeTo(out);
                return new StateRecord(kind.key(), bytes.toByteArray(), kind.needs());
            }
            RecordKind kind = write(record, out);
            return new StateRecord(kind.key(), bytes.toByteArray(), kind.needs());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Decodes a kernel record.
     *
     * @throws io.gokafka.api.config.ConfigException if this version does not know the record kind
     * @throws IllegalStateException if the value is corrupt
     */
    public static ClusterRecord decode(byte[] key, byte[] value) {
        RecordKind kind = RecordKind.of(key);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(value))) {
            return read(kind, in);
        } catch (IOException | IllegalArgumentException e) {
            throw StoredInput.damaged("a metadata record of kind " + kind, e);
        }
    }

    private static RecordKind write(ClusterRecord record, DataOutputStream out) throws IOException {
        return switch (record) {
            case BrokerRegistered r -> {
                out.writeUTF(r.id().value());
                out.writeInt(r.number());
                writeUuid(out, r.directory());
                writeEndpoints(out, r.endpoints());
                out.writeBoolean(r.draining());
                yield RecordKind.BROKER_REGISTERED;
            }
            case ClusterRecord.DirectoryFenced r -> {
                writeUuid(out, r.directory());
                yield RecordKind.DIRECTORY_FENCED;
            }
            case BrokerRemoved r -> {
                out.writeUTF(r.id().value());
                yield RecordKind.BROKER_REMOVED;
            }
            case TopicCreated r -> {
                writeTopic(out, r);
                yield RecordKind.TOPIC_CREATED;
            }
            case PartitionsAdded r -> {
                writeUuid(out, r.topic());
                out.writeInt(r.replicationFactor());
                writeVoters(out, r.initialVoters());
                yield RecordKind.PARTITIONS_ADDED;
            }
            case TopicConfigured r -> {
                writeUuid(out, r.topic());
                writeConfigs(out, r.configs());
                yield RecordKind.TOPIC_CONFIGURED;
            }
            case ClusterRecord.DelayLowered r -> {
                writeUuid(out, r.topic());
                out.writeLong(r.delay().fromMillis());
                out.writeLong(r.delay().at());
                yield RecordKind.DELAY_LOWERED;
            }
            case TopicDeleted r -> {
                writeUuid(out, r.id());
                yield RecordKind.TOPIC_DELETED;
            }
            case ReplicasAssigned r -> {
                writeUuid(out, r.topic());
                out.writeInt(r.partition());
                writeIds(out, r.replicas());
                yield RecordKind.REPLICAS_ASSIGNED;
            }
            case ReplicasMoved r -> {
                writeUuid(out, r.topic());
                out.writeInt(r.partition());
                writeIds(out, r.replicas());
                out.writeInt(r.factor());
                writeIds(out, r.from());
                yield RecordKind.REPLICAS_MOVED;
            }
            case LeaderChanged r -> {
                writeUuid(out, r.topic());
                out.writeInt(r.partition());
                out.writeUTF(r.leader().value());
                out.writeLong(r.term());
                yield RecordKind.LEADER_CHANGED;
            }
            case ProducerIdsTaken r -> {
                out.writeLong(r.next());
                yield RecordKind.PRODUCER_IDS_TAKEN;
            }
            case LevelRaised r -> {
                out.writeInt(r.level().number());
                yield RecordKind.LEVEL_RAISED;
            }
            case SecretSet r -> {
                out.writeInt(r.secret().toBytes().length);
                out.write(r.secret().toBytes());
                yield RecordKind.SECRET_SET;
            }
            case GroupConfigured r -> {
                out.writeUTF(r.group());
                writeConfigs(out, r.configs());
                yield RecordKind.GROUP_CONFIGURED;
            }
            case ClusterRecord.RackSet r -> {
                out.writeUTF(r.broker().value());
                out.writeUTF(r.rack().orElse(""));
                yield RecordKind.RACK_SET;
            }
            case ClusterRecord.BrokerConfigured r -> {
                out.writeUTF(r.broker().map(BrokerId::value).orElse(""));
                writeConfigs(out, r.configs());
                yield RecordKind.BROKER_CONFIGURED;
            }
            case ClusterRecord.EndsKept r -> UsedOffsetsState.write(r, out);
            case ClusterRecord.TopicRestored r -> UsedOffsetsState.write(r, out);
            case ClusterRecord.ThrottleSet r -> ThrottleRecords.write(r, out);
            case ClusterRecord.DrainSet r -> {
                out.writeUTF(r.broker().value());
                out.writeBoolean(r.isDrained());
                yield RecordKind.DRAIN_SET;
            }
            case ClusterRecord.LossSet r -> {
                out.writeUTF(r.broker().value());
                out.writeBoolean(r.isLost());
                yield RecordKind.LOSS_SET;
            }
            case ClusterRecord.OwnerDeleted r -> {
                writeUuid(out, r.id());
                yield RecordKind.OWNER_DELETED;
            }
            case ClusterRecord.CopySet r -> {
                GuardCodec.writeCopy(out, r);
                yield RecordKind.COPY_SET;
            }
            case ClusterRecord.RetentionPaused r -> {
                GuardCodec.writePause(out, r);
                yield RecordKind.RETENTION_PAUSED;
            }
            case ClusterRecord.OfFeature _ -> throw new IllegalArgumentException("a feature writes its own records");
            case ClusterRecord.AclsChanged r -> SecurityCodec.write(r, out);
            case ClusterRecord.UserChanged r -> SecurityCodec.write(r, out);
            case ClusterRecord.UserDeleted r -> SecurityCodec.write(r, out);
            case ClusterRecord.QuotasChanged r -> SecurityCodec.write(r, out);
        };
    }

    private static ClusterRecord read(RecordKind kind, DataInputStream in) throws IOException {
        return switch (kind) {
            case BROKER_REGISTERED ->
                new BrokerRegistered(readId(in), in.readInt(), readUuid(in), readEndpoints(in), in.readBoolean());
            case DIRECTORY_FENCED -> new ClusterRecord.DirectoryFenced(readUuid(in));
            case BROKER_REMOVED -> new BrokerRemoved(readId(in));
            case TOPIC_CREATED -> readTopic(in);
            case PARTITIONS_ADDED -> new PartitionsAdded(readUuid(in), in.readInt(), readVoters(in));
            case TOPIC_CONFIGURED -> new TopicConfigured(readUuid(in), readConfigs(in));
            case DELAY_LOWERED ->
                new ClusterRecord.DelayLowered(readUuid(in), new LoweredDelay(in.readLong(), in.readLong()));
            case TOPIC_DELETED -> new TopicDeleted(readUuid(in));
            case REPLICAS_ASSIGNED -> new ReplicasAssigned(readUuid(in), in.readInt(), readIds(in));
            case REPLICAS_MOVED ->
                new ReplicasMoved(readUuid(in), in.readInt(), readIds(in), in.readInt(), readIds(in));
            case LEADER_CHANGED -> new LeaderChanged(readUuid(in), in.readInt(), readId(in), in.readLong());
            case PRODUCER_IDS_TAKEN -> new ProducerIdsTaken(in.readLong());
            case LEVEL_RAISED -> new LevelRaised(FeatureLevel.used(in.readInt()));
            case SECRET_SET -> new SecretSet(new ClusterSecret(StoredInput.bytes(in)));
            case GROUP_CONFIGURED -> new GroupConfigured(in.readUTF(), readConfigs(in));
            case RACK_SET ->
                new ClusterRecord.RackSet(readId(in), Optional.of(in.readUTF()).filter(rack -> !rack.isEmpty()));
            case BROKER_CONFIGURED ->
                new ClusterRecord.BrokerConfigured(
                        Optional.of(in.readUTF()).filter(id -> !id.isEmpty()).map(BrokerId::new), readConfigs(in));
            case ENDS_KEPT -> UsedOffsetsState.readEnds(in);
            case TOPIC_RESTORED -> UsedOffsetsState.readRestored(in);
            case THROTTLE_SET -> ThrottleRecords.read(in);
            case DRAIN_SET -> new ClusterRecord.DrainSet(readId(in), in.readBoolean());
            case LOSS_SET -> new ClusterRecord.LossSet(readId(in), in.readBoolean());
            case OWNER_DELETED -> new ClusterRecord.OwnerDeleted(readUuid(in));
            case COPY_SET -> GuardCodec.readCopy(in);
            case RETENTION_PAUSED -> GuardCodec.readPause(in);
            case ACLS_CHANGED -> SecurityCodec.readAcls(in);
            case USER_CHANGED -> SecurityCodec.readUser(in, false);
            case USER_CHANGED_V2 -> SecurityCodec.readUser(in, true);
            case USER_DELETED -> SecurityCodec.readDeletion(in);
            case QUOTAS_CHANGED -> SecurityCodec.readQuotas(in, false);
            case QUOTAS_CHANGED_V2 -> SecurityCodec.readQuotas(in, true);
        };
    }

    private static void writeTopic(DataOutputStream out, TopicCreated topic) throws IOException {
        out.writeUTF(topic.name());
        writeUuid(out, topic.id());
        out.writeInt(topic.replicationFactor());
        writeConfigs(out, topic.configs());
        writeVoters(out, topic.initialVoters());
    }

    private static TopicCreated readTopic(DataInputStream in) throws IOException {
        return new TopicCreated(in.readUTF(), readUuid(in), in.readInt(), readConfigs(in), readVoters(in));
    }

    private static void writeVoters(DataOutputStream out, List<List<BrokerId>> partitions) throws IOException {
        out.writeInt(partitions.size());
        for (List<BrokerId> voters : partitions) {
            writeIds(out, voters);
        }
    }

    private static List<List<BrokerId>> readVoters(DataInputStream in) throws IOException {
        int partitions = StoredInput.count(in);
        List<List<BrokerId>> voters = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            voters.add(readIds(in));
        }
        return voters;
    }

    private static BrokerId readId(DataInputStream in) throws IOException {
        return new BrokerId(in.readUTF());
    }

    private static void writeIds(DataOutputStream out, List<BrokerId> ids) throws IOException {
        out.writeInt(ids.size());
        for (BrokerId id : ids) {
            out.writeUTF(id.value());
        }
    }

    private static List<BrokerId> readIds(DataInputStream in) throws IOException {
        int count = StoredInput.count(in);
        List<BrokerId> ids = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ids.add(readId(in));
        }
        return ids;
    }

    private static void writeEndpoints(DataOutputStream out, Map<String, HostPort> endpoints) throws IOException {
        out.writeInt(endpoints.size());
        for (Map.Entry<String, HostPort> endpoint : endpoints.entrySet()) {
            out.writeUTF(endpoint.getKey());
            out.writeUTF(endpoint.getValue().host());
            out.writeInt(endpoint.getValue().port());
        }
    }

    private static Map<String, HostPort> readEndpoints(DataInputStream in) throws IOException {
        int count = StoredInput.count(in);
        Map<String, HostPort> endpoints = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            endpoints.put(in.readUTF(), new HostPort(in.readUTF(), in.readInt()));
        }
        return endpoints;
    }
}
