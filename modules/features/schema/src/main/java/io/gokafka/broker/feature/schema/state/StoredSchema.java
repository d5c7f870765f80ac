package io.gokafka.broker.feature.schema.state;

import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaDependency;
import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.api.request.SchemaVersion;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A schema with its ID. Immutable.
 *
 * @param meaning see {@link SchemaContent#meaning}
 * @param dependencies the direct and indirect references; each schema follows its own references
 * @param derivedGuid present if the schema was added without a GUID
 * @param storedGuid present if a record has given the schema a GUID
 */
public record StoredSchema(
        int id,
        SchemaContent content,
        String meaning,
        List<SchemaDependency> dependencies,
        Optional<UUID> derivedGuid,
        Optional<UUID> storedGuid) {
    /** The approximate object overhead of a schema or version. */
    private static final int OVERHEAD_BYTES = 256;

    private static final int POINTER_BYTES = 8;
    private static final int TEXT_BYTES = 64;

    public StoredSchema {
        dependencies = List.copyOf(dependencies);
    }

    /** The type, the text and the references. */
    public SchemaDefinition definition() {
        return content.definition();
    }

    /** The GUID that responses show. */
    public UUID guid() {
        return storedGuid.or(() -> derivedGuid).orElseThrow();
    }

    /** The GUIDs that records may carry: one or two. */
    public Stream<UUID> guids() {
        return Stream.concat(storedGuid.stream(), derivedGuid.stream());
    }

    /** A version that has this schema. */
    SchemaVersion asVersion(String subject, int version, boolean deleted, long registeredAt) {
        return new SchemaVersion(
                subject,
                version,
                id,
                definition().type(),
                deleted,
                registeredAt,
                storedGuid.isPresent() ? storedGuid : derivedGuid);
    }

    /** How much metadata counts against {@code registry-max-bytes}. */
    public static long bytesOf(SchemaMetadata metadata) {
        return metadata.texts().mapToLong(text -> TEXT_BYTES + utf8Length(text)).sum();
    }

    /** How much a schema counts against {@code registry-max-bytes}. */
    public static long bytesOf(SchemaDefinition definition, int dependencies) {
        return OVERHEAD_BYTES
                + utf8Length(definition.text())
                + bytesOf(definition.metadata())
                + definition.references().stream()
                        .mapToLong(each -> utf8Length(each.name()) + bytesOf(each.subject()))
                        .sum()
                + (long) POINTER_BYTES * dependencies;
    }

    /** How much a version or a subject's settings count against {@code registry-max-bytes}. */
    public static long bytesOf(String subject) {
        return OVERHEAD_BYTES + utf8Length(subject);
    }

    private static long utf8Length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
