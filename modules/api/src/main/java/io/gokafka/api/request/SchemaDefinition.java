package io.gokafka.api.request;

import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaFormats;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * A schema as its author writes it.
 *
 * @param type the name of the format: {@link #AVRO}, {@link #PROTOBUF}, {@link #JSON}, or the name of a plugin's format
 * @param text the schema
 * @param references the registered schemas that the text uses
 * @param metadata part of the schema's identity, so the same text with different metadata gets a different ID
 */
public record SchemaDefinition(String type, String text, List<Reference> references, SchemaMetadata metadata) {
    /** The type of Avro schemas. */
    public static final String AVRO = "AVRO";

    /** The type of {@code .proto} files. */
    public static final String PROTOBUF = "PROTOBUF";

    /** The type of JSON Schema. */
    public static final String JSON = "JSON";

    public SchemaDefinition {
        references = List.copyOf(references);
    }

    /** A schema without metadata. */
    public SchemaDefinition(String type, String text, List<Reference> references) {
        this(type, text, references, SchemaMetadata.NONE);
    }

    /** A schema without references. */
    public SchemaDefinition(String type, String text) {
        this(type, text, List.of());
    }

    /** A copy with different metadata. */
    public SchemaDefinition withMetadata(SchemaMetadata other) {
        return new SchemaDefinition(type, text, references, other);
    }

    /** A copy with different text. */
    public SchemaDefinition withText(String other) {
        return new SchemaDefinition(type, other, references, metadata);
    }

    /**
     * The GUID that a registry assigns to this schema unless an import supplies one. Call it on the schema as stored. Records carry GUIDs,
     * so the result never changes between releases.
     *
     * @param referenceIds the IDs of {@link #references}, in the same order
     */
    public UUID derivedGuid(List<Integer> referenceIds) {
        return SchemaGuid.of(this, referenceIds);
    }

    /**
     * Parses the text, as {@link io.gokafka.api.schema.SchemaFormat#parse} does.
     *
     * @param dependencies as in {@link DescribeSchema.Result}
     */
    public ParsedSchema parse(SchemaFormats formats, List<SchemaDependency> dependencies) {
        return formats.get(type).parse(text, referenced(dependencies));
    }

    /**
     * Parses the text of a schema that the registry has returned, as {@link io.gokafka.api.schema.SchemaFormat#parseRegistered} does.
     *
     * @param dependencies as in {@link DescribeSchema.Result}
     */
    public ParsedSchema parseRegistered(SchemaFormats formats, List<SchemaDependency> dependencies) {
        return formats.get(type).parseRegistered(text, referenced(dependencies));
    }

    private static List<ReferencedSchema> referenced(List<SchemaDependency> dependencies) {
        Set<String> names = new HashSet<>();
        return dependencies.stream()
                .filter(dependency -> names.add(dependency.reference().name()))
                .map(dependency -> new ReferencedSchema(
                        dependency.reference().name(), dependency.schema().text()))
                .toList();
    }

    /**
     * A reference to another schema.
     *
     * @param name how the referring text names it: the full name of an Avro type, the path of an import, or the value of a {@code $ref}
     * @param version 1 or more. In a request, {@link SchemaVersion#LATEST} means the subject's latest version at that moment
     */
    public record Reference(String name, String subject, int version) {}
}
