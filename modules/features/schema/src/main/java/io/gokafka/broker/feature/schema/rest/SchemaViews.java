package io.gokafka.broker.feature.schema.rest;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.http.HttpAnswer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Schemas and versions as the JSON objects of Confluent's API. */
record SchemaViews(RestFormats formats) {
    /** A schema's fields. Clients treat a missing {@code schemaType} as Avro, and some old ones reject the field. */
    static Map<String, Object> of(SchemaDefinition schema, Optional<UUID> guid) {
        Map<String, Object> fields = new LinkedHashMap<>();
        guid.ifPresent(value -> fields.put("guid", value.toString()));
        if (!schema.type().equals(SchemaDefinition.AVRO)) {
            fields.put("schemaType", schema.type());
        }
        if (!schema.references().isEmpty()) {
            fields.put("references", schema.references());
        }
        if (!schema.metadata().isEmpty()) {
            fields.put("metadata", of(schema.metadata()));
        }
        fields.put("schema", schema.text());
        return fields;
    }

    private static Map<String, Object> of(SchemaMetadata metadata) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (!metadata.tags().isEmpty()) {
            Map<String, List<String>> tags = new LinkedHashMap<>();
            metadata.tags().forEach(tagged -> tags.put(tagged.path(), tagged.tags()));
            fields.put("tags", tags);
        }
        if (!metadata.properties().isEmpty()) {
            fields.put("properties", metadata.properties());
        }
        if (!metadata.sensitive().isEmpty()) {
            fields.put("sensitive", metadata.sensitive());
        }
        return fields;
    }

    static Map<String, Object> of(SchemaVersion version, SchemaDefinition schema) {
        Map<String, Object> fields = place(version);
        fields.put("id", version.id());
        fields.putAll(of(schema, version.guid()));
        if (version.deleted()) {
            fields.put("deleted", true);
        }
        return fields;
    }

    static Map<String, Object> place(SchemaVersion version) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("subject", version.subject());
        fields.put("version", version.version());
        return fields;
    }

    /** A schema with the text that the parameter {@code format} asks for. */
    SchemaDefinition formatted(RestCall call, DescribeSchema.Result stored) {
        SchemaDefinition schema = stored.schema();
        if (isSerialized(call, schema)) {
            return schema.withText(formats.serialized(stored, call.client()));
        }
        return needsMaps(call, schema)
                ? schema.withText(formats.withMaps(stored, call.client()))
                : portable(call, stored);
    }

    /** Formats a schema from a response that lacks its dependencies. */
    SchemaDefinition formatted(RestCall call, SchemaVersion version, SchemaDefinition schema)
            throws InterruptedException {
        return isSerialized(call, schema) || needsMaps(call, schema)
                ? formatted(call, call.ask(new DescribeSchema(version.id())))
                : portable(call, version, schema);
    }

    /** A schema with a text that Confluent's clients parse. */
    SchemaDefinition portable(RestCall call, SchemaVersion version, SchemaDefinition schema) {
        return portable(call, new DescribeSchema.Result(version.id(), schema, List.of(), List.of(), version.guid()));
    }

    /** The other formats store a text that a library has printed. */
    private SchemaDefinition portable(RestCall call, DescribeSchema.Result stored) {
        SchemaDefinition schema = stored.schema();
        return schema.type().equals(SchemaDefinition.PROTOBUF)
                ? schema.withText(formats.portable(stored, call.client()))
                : schema;
    }

    private static boolean isSerialized(RestCall call, SchemaDefinition schema) {
        return schema.type().equals(SchemaDefinition.PROTOBUF)
                && "serialized".equalsIgnoreCase(call.parameters().get("format"));
    }

    /** The parser of Confluent's Go client rejects a declared map entry. That client numbers the messages of both forms alike. */
    private static boolean needsMaps(RestCall call, SchemaDefinition schema) {
        return call.http().header("confluent-client-version").startsWith("go/")
                && schema.type().equals(SchemaDefinition.PROTOBUF)
                && schema.text().contains("map_entry");
    }

    /** The bare text of a schema. */
    static HttpAnswer text(SchemaDefinition schema) {
        return HttpAnswer.of(HttpAnswer.OK, RestCall.MEDIA_TYPE, schema.text());
    }
}
