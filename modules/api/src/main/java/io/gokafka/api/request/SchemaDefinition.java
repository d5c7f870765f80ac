package io.gokafka.api.request;

import java.util.List;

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
     * A schema that another schema uses.
     *
     * @param name what the using text calls it: the full name of an Avro type, the path of an import, or the value of a {@code $ref}
     * @param version from 1. In a request, {@link SchemaVersion#LATEST} stands for the subject's latest version at that moment
     */
    public record Reference(String name, String subject, int version) {}
}
