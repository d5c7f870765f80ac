package io.gokafka.api.schema;

/**
 * A schema that another schema refers to. Both schemas have the same format.
 *
 * @param name the name in the referring schema: a type's full name in Avro, an import's path in Protobuf, a {@code $ref} in JSON Schema
 * @param text the text of the schema
 */
public record ReferencedSchema(String name, String text) {}
