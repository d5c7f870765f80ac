package io.gokafka.api.request;

/**
 * A reference with the schema that it resolves to.
 *
 * @param id the ID of that schema
 * @param schema that schema without its metadata, which parsing does not need
 */
public record SchemaDependency(SchemaDefinition.Reference reference, int id, SchemaDefinition schema) {}
