package io.gokafka.broker.feature.validation;

import io.gokafka.api.record.RawRecord;
import io.gokafka.api.schema.FramedBytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The key or the value of a record. */
enum RecordPart {
    KEY("key", FramedBytes.KEY_HEADER),
    VALUE("value", FramedBytes.VALUE_HEADER);

    private final String word;

    @SuppressWarnings("ImmutableEnumChecker") // never modified
    private final byte[] header;

    RecordPart(String word, String header) {
        this.header = header.getBytes(StandardCharsets.UTF_8);
        this.word = word;
    }

    String word() {
        return word;
    }

    @Nullable ByteBuffer of(RawRecord record) {
        return this == KEY ? record.key() : record.value();
    }

    /** The header that names this part's schema. */
    @Nullable ByteBuffer headerOf(RawRecord record) {
        return record.lastHeader(header);
    }

    SchemaRequirements.Requirement of(SchemaRequirements requirements) {
        return this == KEY ? requirements.key() : requirements.value();
    }
}
