package io.gokafka.broker.feature.links.metadata;

import static io.gokafka.broker.codec.StoredFields.readConfigs;
import static io.gokafka.broker.codec.StoredFields.readTexts;
import static io.gokafka.broker.codec.StoredFields.readUuid;
import static io.gokafka.broker.codec.StoredFields.writeConfigs;
import static io.gokafka.broker.codec.StoredFields.writeTexts;
import static io.gokafka.broker.codec.StoredFields.writeUuid;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.LinkScope;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.metadata.MetadataPart;
import io.gokafka.broker.metadata.MetadataPart.Kind;
import io.gokafka.broker.state.FeatureLevel;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Encodes {@link LinkRecord}s: the fields in order, with a length before each list. */
final class LinksCodec {
    private static final Kind LINK_SET = new Kind(32, 1, FeatureLevel.BASE);
    private static final Kind MARKS_CHANGED = new Kind(37, 1, FeatureLevel.BASE);
    /** A link that skips schemas or overwrites. */
    private static final Kind LINK_SET_V2 = new Kind(32, 2, FeatureLevel.BASE);

    static final Map<Kind, MetadataPart.Reader> READERS = Map.of(
            LINK_SET, in -> readLink(in, false),
            MARKS_CHANGED, LinksCodec::readMarks,
            LINK_SET_V2, in -> readLink(in, true));

    private LinksCodec() {}

    static Kind write(LinkRecord record, DataOutputStream out) throws IOException {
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
                yield hasFlags ? LINK_SET_V2 : LINK_SET;
            }
            case LinkRecord.MarksChanged r -> {
                writeUuid(out, r.link());
                out.writeUTF(r.kind());
                writeTexts(out, r.added());
                writeTexts(out, r.removed());
                yield MARKS_CHANGED;
            }
        };
    }

    private static LinkSet readLink(DataInputStream in, boolean hasFlags) throws IOException {
        return new LinkSet(
                readUuid(in), in.readUTF(), readSource(in), readScope(in, hasFlags), in.readBoolean(), in.readLong());
    }

    private static LinkRecord.MarksChanged readMarks(DataInputStream in) throws IOException {
        return new LinkRecord.MarksChanged(readUuid(in), in.readUTF(), readTexts(in), readTexts(in));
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
