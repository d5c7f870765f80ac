package io.gokafka.cli.command.schemas;

import io.gokafka.api.request.SchemaConflict;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.cli.text.JsonWriter;
import java.util.List;
import java.util.stream.Collectors;

/** The registry's values as text and as JSON. */
final class SchemaViews {
    private SchemaViews() {}

    /** As the commands take it. */
    static String name(SchemaVersion version) {
        return version.subject() + "@" + version.version();
    }

    static String names(List<SchemaVersion> versions) {
        return versions.stream()
                .map(version -> name(version) + (version.deleted() ? " (deleted)" : ""))
                .collect(Collectors.joining(", "));
    }

    /** The fields of a version, within an object. */
    static JsonWriter fields(JsonWriter json, SchemaVersion version) {
        return json.field("subject", version.subject())
                .field("version", version.version())
                .field("id", version.id())
                .field("type", version.type())
                .name("deleted")
                .value(version.deleted())
                .field("registeredAt", version.registeredAt());
    }

    static void array(JsonWriter json, List<SchemaVersion> versions) {
        json.array();
        versions.forEach(version -> fields(json.object(), version).endObject());
        json.endArray();
    }

    static void references(JsonWriter json, SchemaDefinition schema) {
        json.name("references").array();
        schema.references()
                .forEach(reference -> json.object()
                        .field("name", reference.name())
                        .field("subject", reference.subject())
                        .field("version", reference.version())
                        .endObject());
        json.endArray();
    }

    /** As in the REST API; nothing for a schema without metadata. */
    static void metadata(JsonWriter json, SchemaMetadata metadata) {
        if (metadata.isEmpty()) {
            return;
        }
        json.name("metadata").object().name("properties").object();
        metadata.properties().forEach(json::field);
        json.endObject().name("tags").object();
        metadata.tags().forEach(tagged -> texts(json.name(tagged.path()), tagged.tags()));
        texts(json.endObject().name("sensitive"), metadata.sensitive());
        json.endObject();
    }

    private static void texts(JsonWriter json, List<String> texts) {
        json.array();
        texts.forEach(json::value);
        json.endArray();
    }

    static void conflicts(JsonWriter json, List<SchemaConflict> conflicts) {
        json.name("conflicts").array();
        conflicts.forEach(conflict -> json.object()
                .field("version", conflict.version())
                .field("direction", conflict.backward() ? "BACKWARD" : "FORWARD")
                .field("place", conflict.place())
                .field("rule", conflict.rule())
                .field("message", conflict.message())
                .field("remedy", conflict.remedy())
                .endObject());
        json.endArray();
    }
}
