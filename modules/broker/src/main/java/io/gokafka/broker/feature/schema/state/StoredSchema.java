package io.gokafka.broker.feature.schema.state;

import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaDependency;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A schema with its id. Immutable.
 *
 * @param meaning see {@link SchemaContent#meaning}
 * @param dependencies the direct and indirect references; each schema follows its own references
 */
public record StoredSchema(int id, SchemaContent content, String meaning, List<SchemaDependency> dependencies) {
    /** What the objects around a schema or a version take in memory, roughly. */
    private static final int OVERHEAD_BYTES = 256;

    private static final int POINTER_BYTES = 8;

    public StoredSchema {
        dependencies = List.copyOf(dependencies);
    }

    /** The type, the text and the references. */
    public SchemaDefinition definition() {
        return content.definition();
    }

    /** What a schema counts against {@code registry-max-bytes}. */
    public static long bytesOf(SchemaDefinition definition, int dependencies) {
        return OVERHEAD_BYTES
                + utf8Length(definition.text())
                + definition.references().stream()
                        .mapToLong(each -> utf8Length(each.name()) + bytesOf(each.subject()))
                        .sum()
                + (long) POINTER_BYTES * dependencies;
    }

    /** What a version or the settings of a subject count against {@code registry-max-bytes}. */
    public static long bytesOf(String subject) {
        return OVERHEAD_BYTES + utf8Length(subject);
    }

    private static long utf8Length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
