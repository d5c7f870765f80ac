package io.gokafka.cli.command.schemas;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.api.request.SchemaVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The JSON view of a schema. Its metadata has the same form as in the REST API. */
record SchemaJson(
        int id,
        String type,
        String schema,
        Optional<UUID> guid,
        List<Reference> references,
        Optional<Annotations> metadata,
        List<SchemaViews.VersionJson> versions,
        List<SchemaViews.VersionJson> referencedBy) {
    record Reference(String name, String subject, int version) {}

    record Annotations(Map<String, String> properties, Map<String, List<String>> tags, List<String> sensitive) {}

    static SchemaJson of(DescribeSchema.Result found, List<SchemaVersion> referencedBy) {
        SchemaDefinition schema = found.schema();
        List<Reference> references = schema.references().stream()
                .map(each -> new Reference(each.name(), each.subject(), each.version()))
                .toList();
        return new SchemaJson(
                found.id(),
                schema.type(),
                schema.text(),
                found.guid(),
                references,
                annotations(schema.metadata()),
                SchemaViews.json(found.versions()),
                SchemaViews.json(referencedBy));
    }

    private static Optional<Annotations> annotations(SchemaMetadata metadata) {
        Map<String, List<String>> tags = new LinkedHashMap<>();
        metadata.tags().forEach(tagged -> tags.put(tagged.path(), tagged.tags()));
        return metadata.isEmpty()
                ? Optional.empty()
                : Optional.of(new Annotations(metadata.properties(), tags, metadata.sensitive()));
    }
}
