package io.gokafka.broker.metadata;

import static io.gokafka.broker.metadata.ClusterRecordCodec.readConfigs;
import static io.gokafka.broker.metadata.ClusterRecordCodec.readTexts;
import static io.gokafka.broker.metadata.ClusterRecordCodec.readUuid;
import static io.gokafka.broker.metadata.ClusterRecordCodec.writeConfigs;
import static io.gokafka.broker.metadata.ClusterRecordCodec.writeTexts;
import static io.gokafka.broker.metadata.ClusterRecordCodec.writeUuid;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.LinkScope;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.ClusterRecord.LinkDeleted;
import io.gokafka.broker.metadata.ClusterRecord.LinkRecord;
import io.gokafka.broker.metadata.ClusterRecord.LinkSet;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** The values of the {@link LinkRecord}s, in the format of {@link ClusterRecordCodec}. */
final class LinksCodec {
    private LinksCodec() {}

    static RecordKind write(LinkRecord record, DataOutputStream out) throws IOException {
        return switch (record) {
            case LinkSet r -> {
                writeUuid(out, r.id());
                out.writeUTF(r.name());
                writeSource(out, r.source());
                writeScope(out, r.scope());
                boolean hasFlags = r.scope().skipsSchemas() || r.scope().overwrites();
                if (hasFlags) {
                    out.writeBoolean(r.scope().skipsSchemas());
                    out.writeBoolean(r.scope().overwrites());
                }
                out.writeBoolean(r.isPaused());
                out.writeLong(r.bytesPerSecond());
                yield hasFlags ? RecordKind.LINK_SET_V2 : RecordKind.LINK_SET;
            }
            case ClusterRecord.MarksChanged r -> {
                writeUuid(out, r.link());
                out.writeUTF(r.kind());
                writeTexts(out, r.added());
                writeTexts(out, r.removed());
                yield RecordKind.MARKS_CHANGED;
            }
            case LinkDeleted r -> {
                writeUuid(out, r.id());
                yield RecordKind.LINK_DELETED;
            }
            case CopySet r -> {
                writeCopy(out, r);
                yield RecordKind.COPY_SET;
            }
        };
    }

    static LinkSet readLink(DataInputStream in, boolean hasFlags) throws IOException {
        return new LinkSet(
                readUuid(in), in.readUTF(), readSource(in), readScope(in, hasFlags), in.readBoolean(), in.readLong());
    }

    static ClusterRecord.MarksChanged readMarks(DataInputStream in) throws IOException {
        return new ClusterRecord.MarksChanged(readUuid(in), in.readUTF(), readTexts(in), readTexts(in));
    }

    private static void writeCopy(DataOutputStream out, CopySet copy) throws IOException {
        writeUuid(out, copy.topic());
        out.writeUTF(copy.name());
        writeUuid(out, copy.link());
        out.writeBoolean(copy.sourceTopic().isPresent());
        if (copy.sourceTopic().isPresent()) {
            writeUuid(out, copy.sourceTopic().get());
        }
        out.writeUTF(copy.state().name());
        out.writeInt(copy.resumes());
        out.writeInt(copy.acceptedGaps().size());
        for (Map.Entry<Integer, Long> gap : new TreeMap<>(copy.acceptedGaps()).entrySet()) {
            out.writeInt(gap.getKey());
            out.writeLong(gap.getValue());
        }
        out.writeUTF(copy.outcome());
    }

    static CopySet readCopy(DataInputStream in) throws IOException {
        UUID topic = readUuid(in);
        String name = in.readUTF();
        UUID link = readUuid(in);
        Optional<UUID> sourceTopic = in.readBoolean() ? Optional.of(readUuid(in)) : Optional.empty();
        CopyState state = CopyState.valueOf(in.readUTF());
        int resumes = in.readInt();
        Map<Integer, Long> gaps = new TreeMap<>();
        for (int left = StoredInput.count(in); left > 0; left--) {
            gaps.put(in.readInt(), in.readLong());
        }
        return new CopySet(topic, name, link, sourceTopic, state, resumes, gaps, in.readUTF());
    }

    private static void writeSource(DataOutputStream out, LinkSource source) throws IOException {
        out.writeUTF(source.provider());
        out.writeInt(source.addresses().size());
        for (HostPort address : source.addresses()) {
            out.writeUTF(address.host());
            out.writeInt(address.port());
        }
        writeConfigs(out, source.settings());
        out.writeUTF(source.clusterId());
    }

    private static LinkSource readSource(DataInputStream in) throws IOException {
        String provider = in.readUTF();
        List<HostPort> addresses = new ArrayList<>();
        for (int left = StoredInput.count(in); left > 0; left--) {
            addresses.add(new HostPort(in.readUTF(), in.readInt()));
        }
        return new LinkSource(provider, addresses, readConfigs(in), in.readUTF());
    }

    private static void writeScope(DataOutputStream out, LinkScope scope) throws IOException {
        writeTexts(out, scope.topics());
        writeTexts(out, scope.excludedTopics());
        writeTexts(out, scope.groups());
        out.writeBoolean(scope.copiesAcls());
        out.writeBoolean(scope.copiesQuotas());
        out.writeInt(scope.replicationFactor());
    }

    private static LinkScope readScope(DataInputStream in, boolean hasFlags) throws IOException {
        return new LinkScope(
                readTexts(in),
                readTexts(in),
                readTexts(in),
                in.readBoolean(),
                in.readBoolean(),
                in.readInt(),
                hasFlags && in.readBoolean(),
                hasFlags && in.readBoolean());
    }
}
