package io.gokafka.broker.metadata;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.metadata.ClusterRecord.AclsChanged;
import io.gokafka.broker.metadata.ClusterRecord.QuotasChanged;
import io.gokafka.broker.metadata.ClusterRecord.UserChanged;
import io.gokafka.broker.metadata.ClusterRecord.UserDeleted;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The part of {@link ClusterRecordCodec} that encodes users, ACLs and quotas. Enum constants are written by name. */
final class SecurityCodec {
    private SecurityCodec() {}

    static RecordKind write(AclsChanged change, DataOutputStream out) throws IOException {
        writeRules(change.removed(), out);
        writeRules(change.added(), out);
        return RecordKind.ACLS_CHANGED;
    }

    static AclsChanged readAcls(DataInputStream in) throws IOException {
        return new AclsChanged(readRules(in), readRules(in));
    }

    private static void writeRules(List<Acl> acls, DataOutputStream out) throws IOException {
        out.writeInt(acls.size());
        for (Acl acl : acls) {
            out.writeUTF(acl.principal());
            out.writeUTF(acl.host());
            out.writeBoolean(acl.allows());
            out.writeUTF(acl.operation().name());
            out.writeUTF(acl.type().name());
            out.writeUTF(acl.name());
            out.writeBoolean(acl.prefixed());
        }
    }

    private static List<Acl> readRules(DataInputStream in) throws IOException {
        List<Acl> acls = new ArrayList<>();
        for (int left = StoredInput.count(in); left > 0; left--) {
            acls.add(new Acl(
                    in.readUTF(),
                    in.readUTF(),
                    in.readBoolean(),
                    Operation.valueOf(in.readUTF()),
                    ResourceType.valueOf(in.readUTF()),
                    in.readUTF(),
                    in.readBoolean()));
        }
        return List.copyOf(acls);
    }

    static RecordKind write(UserChanged change, DataOutputStream out) throws IOException {
        out.writeUTF(change.name());
        out.writeInt(change.credentials().size());
        for (ScramCredential credential : change.credentials()) {
            out.writeUTF(credential.encoded());
        }
        out.writeBoolean(change.isRemembered());
        if (change.change().isEmpty()) {
            return RecordKind.USER_CHANGED;
        }
        PasswordChange how = change.change().get();
        out.writeLong(how.timeMillis());
        out.writeLong(how.generation());
        writeOptional(how.alone().map(ScramMechanism::name), out);
        out.writeBoolean(how.awaitsOther());
        return RecordKind.USER_CHANGED_V2;
    }

    static UserChanged readUser(DataInputStream in, boolean isV2) throws IOException {
        String name = in.readUTF();
        List<ScramCredential> credentials = new ArrayList<>();
        for (int left = StoredInput.count(in); left > 0; left--) {
            credentials.add(ScramCredential.parse(in.readUTF()));
        }
        return new UserChanged(
                name,
                List.copyOf(credentials),
                in.readBoolean(),
                isV2 ? Optional.of(readPasswordChange(in)) : Optional.empty());
    }

    private static PasswordChange readPasswordChange(DataInputStream in) throws IOException {
        return new PasswordChange(
                in.readLong(), in.readLong(), readOptional(in).map(ScramMechanism::valueOf), in.readBoolean());
    }

    static RecordKind write(UserDeleted deletion, DataOutputStream out) throws IOException {
        out.writeUTF(deletion.name());
        out.writeLong(deletion.timeMillis());
        return RecordKind.USER_DELETED;
    }

    static UserDeleted readDeletion(DataInputStream in) throws IOException {
        return new UserDeleted(in.readUTF(), in.readLong());
    }

    static RecordKind write(QuotasChanged change, DataOutputStream out) throws IOException {
        writeOptional(change.entity().user(), out);
        writeOptional(change.entity().clientId(), out);
        boolean isV2 =
                change.entity().ip().isPresent() || change.quotas().containsKey(QuotaType.CONTROLLER_MUTATION_RATE);
        if (isV2) {
            writeOptional(change.entity().ip(), out);
        }
        out.writeInt(change.quotas().size());
        for (Map.Entry<QuotaType, Double> quota : change.quotas().entrySet()) {
            out.writeUTF(quota.getKey().name());
            out.writeDouble(quota.getValue());
        }
        return isV2 ? RecordKind.QUOTAS_CHANGED_V2 : RecordKind.QUOTAS_CHANGED;
    }

    static QuotasChanged readQuotas(DataInputStream in, boolean isV2) throws IOException {
        QuotaEntity entity =
                new QuotaEntity(readOptional(in), readOptional(in), isV2 ? readOptional(in) : Optional.empty());
        Map<QuotaType, Double> quotas = new EnumMap<>(QuotaType.class);
        for (int left = StoredInput.count(in); left > 0; left--) {
            quotas.put(QuotaType.valueOf(in.readUTF()), in.readDouble());
        }
        return new QuotasChanged(entity, Map.copyOf(quotas));
    }

    /** Writes a presence flag, followed by the text if there is one. */
    private static void writeOptional(Optional<String> text, DataOutputStream out) throws IOException {
        out.writeBoolean(text.isPresent());
        if (text.isPresent()) {
            out.writeUTF(text.get());
        }
    }

    private static Optional<String> readOptional(DataInputStream in) throws IOException {
        return in.readBoolean() ? Optional.of(in.readUTF()) : Optional.empty();
    }
}
