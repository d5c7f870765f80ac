/**
 * The plugin contract for schema formats, such as Avro, Protobuf and JSON Schema.
 *
 * <p>{@link io.gokafka.api.schema.SchemaFormats} finds a {@link io.gokafka.api.schema.SchemaFormat} by name. The format parses a text into
 * a {@link io.gokafka.api.schema.ParsedSchema}, which compares itself with an earlier version, and converts records to and from JSON.
 * {@link io.gokafka.api.schema.WireFormat} puts the schema's ID before a record, as Confluent's serializers do.
 */
@NullMarked
package io.gokafka.api.schema;

import org.jspecify.annotations.NullMarked;
