package io.gokafka.broker.feature.backups.metadata;

import static io.gokafka.broker.codec.StoredFields.readTexts;
import static io.gokafka.broker.codec.StoredFields.readUuid;
import static io.gokafka.broker.codec.StoredFields.writeTexts;
import static io.gokafka.broker.codec.StoredFields.writeUuid;

import io.gokafka.api.request.Backup;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.BackupsSet;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.RestoreSet;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.StoreSet;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.MetadataPart;
import io.gokafka.broker.metadata.MetadataPart.Kind;
import io.gokafka.broker.state.FeatureLevel;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Encodes {@link BackupRecord}s: the fields in order, with a length before each list. */
final class BackupsCodec {
    private static final Kind BACKUPS_SET = new Kind(38, 1, FeatureLevel.BASE);
    private static final Kind RESTORE_SET = new Kind(39, 1, FeatureLevel.BASE);
    private static final Kind STORE_SET = new Kind(45, 1, FeatureLevel.BASE);
    /**
     * A restore that excludes, skips or replaces something. A replaced topic is not protected as a mirror topic, so this kind stops a
     * broker that runs without backups.
     */
    private static final Kind RESTORE_SET_V2 = new Kind(39, 2, FeatureLevel.BASE);

    static final Map<Kind, MetadataPart.Reader> READERS = Map.of(
            BACKUPS_SET, BackupsCodec::readBackups,
            RESTORE_SET, BackupsCodec::readRestore,
            STORE_SET, BackupsCodec::readStore,
            RESTORE_SET_V2, BackupsCodec::readExtendedRestore);

    private BackupsCodec() {}

    static Kind write(BackupRecord record, DataOutputStream out) throws IOException {
        return switch (record) {
            case BackupsSet r -> {
                writeBackups(r, out);
                yield BACKUPS_SET;
            }
            case RestoreSet r -> {
                writeRequest(r.request(), out);
                out.writeUTF(r.stage().name());
                writeTexts(out, r.notes());
                if (!r.request().hasExtendedOptions()) {
                    yield RESTORE_SET;
                }
                writeExtension(r, out);
                yield RESTORE_SET_V2;
            }
            case StoreSet r -> {
                writeStore(r, out);
                yield STORE_SET;
            }
        };
    }

    private static void writeBackups(BackupsSet record, DataOutputStream out) throws IOException {
        out.writeLong(record.askedTicket());
        out.writeLong(record.fullTicket());
        out.writeLong(record.answeredTicket());
        out.writeLong(record.goodTicket());
        out.writeUTF(record.store());
        out.writeBoolean(record.last().isPresent());
        if (record.last().isPresent()) {
            Backup last = record.last().get();
            out.writeUTF(last.id());
            out.writeLong(last.time());
            out.writeInt(last.topics());
            out.writeLong(last.bytes());
            out.writeLong(last.uploadedBytes());
            out.writeLong(last.hold());
        }
        out.writeUTF(record.problem());
        out.writeLong(record.failedAt());
    }

    private static BackupsSet readBackups(DataInputStream in) throws IOException {
        return new BackupsSet(
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readUTF(),
                in.readBoolean() ? Optional.of(readBackup(in)) : Optional.empty(),
                in.readUTF(),
                in.readLong());
    }

    private static Backup readBackup(DataInputStream in) throws IOException {
        return new Backup(in.readUTF(), in.readLong(), in.readInt(), in.readLong(), in.readLong(), in.readLong());
    }

    private static void writeRequest(RestoreBackup request, DataOutputStream out) throws IOException {
        writeUuid(out, request.id());
        out.writeUTF(request.backup());
        out.writeUTF(request.store());
        writeTexts(out, request.topics());
        out.writeUTF(request.newName());
        out.writeInt(request.replicationFactor());
        out.writeBoolean(request.skipsGroups());
        out.writeBoolean(request.skipsSchemas());
    }

    private static RestoreSet readRestore(DataInputStream in) throws IOException {
        RestoreBackup request = new RestoreBackup(
                readUuid(in),
                in.readUTF(),
                in.readUTF(),
                readTexts(in),
                in.readUTF(),
                in.readInt(),
                in.readBoolean(),
                in.readBoolean());
        return new RestoreSet(request, DescribeBackups.Stage.valueOf(in.readUTF()), readTexts(in));
    }

    private static void writeExtension(RestoreSet restore, DataOutputStream out) throws IOException {
        writeTexts(out, restore.request().excludedTopics());
        out.writeBoolean(restore.request().skipsMissing());
        out.writeBoolean(restore.request().replaces());
        writeTexts(out, restore.replaced().stream().sorted().toList());
        out.writeInt(restore.skipped().size());
        for (SkippedOffsets each : restore.skipped()) {
            writeUuid(out, each.partition().topic());
            out.writeInt(each.partition().partition());
            out.writeLong(each.from());
            out.writeLong(each.end());
            out.writeLong(each.count());
            out.writeInt(each.abortedTransactions());
        }
    }

    private static RestoreSet readExtendedRestore(DataInputStream in) throws IOException {
        RestoreSet start = readRestore(in);
        RestoreBackup plain = start.request();
        RestoreBackup request = new RestoreBackup(
                plain.id(),
                plain.backup(),
                plain.store(),
                plain.topics(),
                plain.newName(),
                plain.replicationFactor(),
                plain.skipsGroups(),
                plain.skipsSchemas(),
                readTexts(in),
                in.readBoolean(),
                in.readBoolean());
        Set<String> replaced = Set.copyOf(readTexts(in));
        List<SkippedOffsets> skipped = new ArrayList<>();
        for (int left = StoredInput.count(in); left > 0; left--) {
            skipped.add(new SkippedOffsets(
                    new ClusterImage.PartitionKey(readUuid(in), in.readInt()),
                    in.readLong(),
                    in.readLong(),
                    in.readLong(),
                    in.readInt()));
        }
        return new RestoreSet(request, start.stage(), start.notes(), replaced, skipped);
    }

    private static void writeStore(StoreSet record, DataOutputStream out) throws IOException {
        writeUuid(out, record.store());
        out.writeUTF(record.cluster());
        out.writeUTF(record.url());
        out.writeLong(record.number());
        writeUuid(out, record.token());
        out.writeLong(record.checkMillis());
        out.writeUTF(record.use().name());
        out.writeBoolean(record.isPartlyLost());
    }

    private static StoreSet readStore(DataInputStream in) throws IOException {
        return new StoreSet(
                readUuid(in),
                in.readUTF(),
                in.readUTF(),
                in.readLong(),
                readUuid(in),
                in.readLong(),
                StoreSet.Use.valueOf(in.readUTF()),
                in.readBoolean());
    }
}
