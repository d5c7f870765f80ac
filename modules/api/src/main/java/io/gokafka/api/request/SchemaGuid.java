package io.gokafka.api.request;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.UUID;

/** Derives a schema's GUID: a version 8 UUID from a SHA-256 digest (RFC 9562, appendix B.2). Each part is hashed with its length. */
final class SchemaGuid {
    private final MessageDigest digest;

    private SchemaGuid() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /** The reference IDs are hashed too, because a deleted subject's name and version can be reused for another schema. */
    static UUID of(SchemaDefinition schema, List<Integer> referenceIds) {
        if (referenceIds.size() != schema.references().size()) {
            throw new IllegalArgumentException(
                    "the schema has " + schema.references().size() + " references, but " + referenceIds.size()
                            + " IDs were given: pass one ID per reference");
        }
        SchemaGuid all =
                new SchemaGuid().text(schema.type()).text(schema.text()).number(referenceIds.size());
        for (int i = 0; i < referenceIds.size(); i++) {
            SchemaDefinition.Reference reference = schema.references().get(i);
            all.text(reference.name())
                    .text(reference.subject())
                    .number(reference.version())
                    .number(referenceIds.get(i));
        }
        SchemaMetadata metadata = schema.metadata();
        all.number(metadata.properties().size());
        metadata.properties().forEach((name, value) -> all.text(name).text(value));
        all.number(metadata.tags().size());
        metadata.tags().forEach(tagged -> all.text(tagged.path()).texts(tagged.tags()));
        ByteBuffer bits = ByteBuffer.wrap(all.texts(metadata.sensitive()).digest.digest());
        return new UUID((bits.getLong() & ~0xf000L) | 0x8000L, (bits.getLong() & ~(3L << 62)) | (1L << 63));
    }

    private SchemaGuid number(int number) {
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
        return this;
    }

    private SchemaGuid text(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        number(bytes.length).digest.update(bytes);
        return this;
    }

    private SchemaGuid texts(List<String> texts) {
        number(texts.size());
        texts.forEach(this::text);
        return this;
    }
}
