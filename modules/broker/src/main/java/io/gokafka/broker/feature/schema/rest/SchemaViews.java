package io.gokafka.broker.feature.schema.rest;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.http.HttpAnswer;
import java.util.LinkedHashMap;
import java.util.Map;

/** Schemas and versions as the JSON objects of Confluent's API. */
record SchemaViews(RestFormats formats) {
    /** The fields of a schema. Clients take a missing {@code schemaType} for Avro, and some old ones refuse the field. */
    static Map<String, Object> of(SchemaDefinition schema) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (!schema.type().equals(SchemaDefinition.AVRO)) {
            fields.put("schemaType", schema.type());
        }
        if (!schema.references().isEmpty()) {
            fields.put("references", schema.references());
        }
        fields.put("schema", schema.text());
        return fields;
    }

    static Map<String, Object> of(SchemaVersion version, SchemaDefinition schema) {
        Map<String, Object> fields = place(version);
        fields.put("id", version.id());
        fields.putAll(of(schema));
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
        return isSerialized(call, schema)
                ? new SchemaDefinition(schema.type(), formats.serialized(stored, call.client()), schema.references())
                : schema;
    }

    /** The same for an answer that lacks the schema's dependencies. */
    SchemaDefinition formatted(RestCall call, int id, SchemaDefinition schema) throws InterruptedException {
        return isSerialized(call, schema) ? formatted(call, call.ask(new DescribeSchema(id))) : schema;
    }

    private static boolean isSerialized(RestCall call, SchemaDefinition schema) {
        return schema.type().equals(SchemaDefinition.PROTOBUF)
                && "serialized".equalsIgnoreCase(call.parameters().get("format"));
    }

    /** The bare text of a schema. */
    static HttpAnswer text(SchemaDefinition schema) {
        return HttpAnswer.of(HttpAnswer.OK, RestCall.MEDIA_TYPE, schema.text());
    }
}
