package io.gokafka.api.request;

import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaFormats;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A schema as its author writes it.
 *
 * @param type the name of the format: {@link #AVRO}, {@link #PROTOBUF} or {@link #JSON}
 * @param text the schema
 * @param references the registered schemas that the text uses
 */
public record SchemaDefinition(String type, String text, List<Reference> references) {
    /** The type of Avro's schemas. */
    public static final String AVRO = "AVRO";

    /** The type of {@code .proto} files. */
    public static final String PROTOBUF = "PROTOBUF";

    /** The type of JSON Schema. */
    public static final String JSON = "JSON";

    public SchemaDefinition {
        references = List.copyOf(references);
    }

    /** A schema without references. */
    public SchemaDefinition(String type, String text) {
        this(type, text, List.of());
    }

    /**
     * Parses the text, as {@link io.gokafka.api.schema.SchemaFormat#parse} does.
     *
     * @param dependencies as in {@link DescribeSchema.Result}
     */
    public ParsedSchema parse(SchemaFormats formats, List<SchemaDependency> dependencies) {
        Set<String> names = new HashSet<>();
        return formats.get(type)
                .parse(
                        text,
                        dependencies.stream()
                                .filter(dependency ->
                                        names.add(dependency.reference().name()))
                                .map(dependency -> new ReferencedSchema(
                                        dependency.reference().name(),
                                        dependency.schema().text()))
                                .toList());
    }

    /**
     * A schema that another schema uses.
     *
     * @param name what the using text calls it: the full name of an Avro type, the path of an import, or the value of a {@code $ref}
     * @param version from 1. In a request, {@link SchemaVersion#LATEST} stands for the subject's latest version at that moment
     */
    public record Reference(String name, String subject, int version) {}
}
