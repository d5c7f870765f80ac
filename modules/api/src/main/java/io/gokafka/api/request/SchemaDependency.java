package io.gokafka.api.request;

/**
 * A reference with the schema that it names.
 *
 * @param id the id of that schema
 * @param schema without its metadata, which parsing does not need
 */
public record SchemaDependency(SchemaDefinition.Reference reference, int id, SchemaDefinition schema) {}
