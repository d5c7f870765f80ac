package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.tier.TierCodec;
import io.gokafka.broker.tier.TierLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Builds and parses the bytes of a {@link LogObject}. Not thread-safe. */
public final class LogContent {
    /** Including its header, the largest regular object fills two heap regions. */
    public static final int MAX_BATCH_BYTES = (8 << 20) - 1024;

    private static final int MAGIC = 0x474b_4c4f; // GKLO
    private static final int LIST_MAGIC = 0x474b_4c4c; // GKLL
    private static final int VERSION = 1;
    private static final int HEADER_BYTES = 36;
    private static final int TIERED_TRAILER_BYTES = 3 * Integer.BYTES;
    private static final int FIRST_CAPACITY = 64 << 10;

    private ByteBuffer bytes = ByteBuffer.allocate(FIRST_CAPACITY);

    /** Starts an object. */
    public LogContent(PartitionKey partition, long from) {
        bytes.put(header(partition, from));
    }

    private static ByteBuffer header(PartitionKey partition, long from) {
        return ByteBuffer.allocate(HEADER_BYTES)
                .putInt(MAGIC)
                .putInt(VERSION)
                .putLong(partition.topic().getMostSignificantBits())
                .putLong(partition.topic().getLeastSignificantBits())
                .putInt(partition.partition())
                .putLong(from)
                .flip();
    }

    /** Adds the next batch. */
    public void add(RecordBatch batch) {
        if (bytes.remaining() < batch.sizeInBytes()) {
            int capacity = Math.max(
                    bytes.position() + batch.sizeInBytes(),
                    Math.min(12 * bytes.capacity(), HEADER_BYTES + MAX_BATCH_BYTES));
            bytes = ByteBuffer.allocate(capacity).put(bytes.flip());
        }
        bytes.put(batch.buffer().duplicate());
    }

    /** The object's bytes. */
    public ByteBuffer content() {
        return bytes.slice(0, bytes.position());
    }

    /** The CRC-32C of a buffer's remaining bytes. */
    public static int checksum(ByteBuffer content) {
        CRC32C crc = new CRC32C();
        crc.update(content.duplicate());
        return (int) crc.getValue();
    }

    /** The batches in an object; empty if its size, checksum or header differs from what was uploaded. */
    static Optional<RecordBatches> batches(LogObject object, ByteBuffer content) {
        if (!isIntact(object, content)) {
            return Optional.empty();
        }
        if (object.tiered().isPresent()) {
            int sectionBytes = content.slice().getInt(object.size() - 2 * Integer.BYTES);
            return Optional.of(RecordBatches.in(content.slice(0, object.size() - TIERED_TRAILER_BYTES - sectionBytes)));
        }
        return content.slice(0, HEADER_BYTES).equals(header(object.partition(), object.from()))
                ? Optional.of(RecordBatches.in(content.slice(HEADER_BYTES, object.size() - HEADER_BYTES)))
                : Optional.empty();
    }

    /** An entry derived from a key has no checksum, but its ID is a hash of the checksum. */
    private static boolean isIntact(LogObject object, ByteBuffer content) {
        int checksum = checksum(content);
        TierLog log = new TierLog(object.partition().topic(), object.partition().partition());
        return content.remaining() == object.size()
                && (checksum == object.checksum()
                        || object.tiered()
                                .filter(each -> each.id()
                                        == TierLog.idOf(
                                                log.place(each.from(), each.end(), each.term(), each.number()),
                                                each.size(),
                                                checksum))
                                .isPresent());
    }

    /** The bytes of a list. */
    static ByteBuffer list(List<LogObject> entries) {
        ByteWriter out = new ByteWriter();
        LogCodec.write(out, entries);
        return ManifestCodec.sections(LIST_MAGIC, List.of(out.toBytes()));
    }

    /** The entries of a list or a tiered storage index; empty if the bytes differ from what was uploaded. */
    static Optional<List<LogObject>> entries(LogObject list, ByteBuffer content) {
        if (!isIntact(list, content)) {
            return Optional.empty();
        }
        if (list.tiered().isEmpty()) {
            return ManifestCodec.firstSection(LIST_MAGIC, content.duplicate())
                    .map(in -> LogCodec.entries(list.partition(), in));
        }
        byte[] bytes = new byte[content.remaining()];
        content.duplicate().get(bytes);
        ByteReader in = new ByteReader(bytes);
        var _ = in.number(); // format version
        var _ = in.bytes(); // location
        return Optional.of(TierCodec.readObjects(in).stream()
                .map(each -> LogObject.of(list.partition(), each))
                .toList());
    }
}
