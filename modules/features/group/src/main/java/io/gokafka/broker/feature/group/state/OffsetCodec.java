package io.gokafka.broker.feature.group.state;

import io.gokafka.api.request.CommittedOffset;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.coordinator.TopicMark;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;

/**
 * The value of a {@link GroupRecord.Offset}.
 *
 * <pre>
 * version 1  offset, metadata, commit time
 * version 2  also the term
 * version 3  also the topic's ID (16 bytes, length-prefixed), metadata index
 * version 4  as version 3, for an imported offset
 * version 5  as version 3, then whether it is imported, and a list of integer pairs that is ignored,
 *            for a restored offset
 * </pre>
 */
public final class OffsetCodec {
    /** The newest version. */
    public static final int VERSION = 5;

    private static final int WITH_TOPIC = 3;
    private static final int IMPORTED = 4;
    private static final int RESTORED = 5;

    private OffsetCodec() {}

    /** An offset without a topic ID keeps its old format. */
    public static ByteWriter write(StoredOffset stored) {
        CommittedOffset offset = stored.offset();
        int version = versionOf(stored);
        ByteWriter to = new ByteWriter()
                .number(version)
                .number(offset.offset())
                .text(offset.metadata())
                .number(offset.commitTime());
        if (version > 1) {
            to.number(offset.term());
        }
        stored.topic().ifPresent(topic -> write(to, topic));
        if (version == RESTORED) {
            to.number(stored.isImported() ? 1 : 0).number(0);
        }
        return to;
    }

    private static int versionOf(StoredOffset stored) {
        if (stored.topic().isEmpty()) {
            return stored.offset().term() < 0 ? 1 : 2;
        }
        if (stored.isRestored()) {
            return RESTORED;
        }
        return stored.isImported() ? IMPORTED : WITH_TOPIC;
    }

    public static StoredOffset read(ByteReader from, int version) {
        long offset = from.number();
        String metadata = from.text();
        long commitTime = from.number();
        long term = version == 1 ? -1 : from.number();
        CommittedOffset committed = new CommittedOffset(offset, metadata, commitTime, term);
        Optional<TopicMark> topic = version < WITH_TOPIC ? Optional.empty() : Optional.of(readMark(from));
        if (version < RESTORED) {
            return new StoredOffset(committed, topic, version == IMPORTED, false);
        }
        boolean isCopied = from.number() != 0;
        for (int left = from.length(); left > 0; left--) {
            var _ = from.integer();
            var _ = from.integer();
        }
        return new StoredOffset(committed, topic, isCopied, true);
    }

    static void write(ByteWriter to, TopicMark topic) {
        to.bytes(bytes(topic.id())).number(topic.index());
    }

    static TopicMark readMark(ByteReader from) {
        return new TopicMark(uuid(from.bytes()), from.number());
    }

    private static byte[] bytes(UUID id) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }

    private static UUID uuid(byte[] bytes) {
        if (bytes.length != 2 * Long.BYTES) {
            throw new IllegalArgumentException("invalid topic ID length: " + bytes.length + " bytes");
        }
        ByteBuffer id = ByteBuffer.wrap(bytes);
        return new UUID(id.getLong(), id.getLong());
    }
}
