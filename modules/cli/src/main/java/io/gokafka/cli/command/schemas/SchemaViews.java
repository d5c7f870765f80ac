package io.gokafka.cli.command.schemas;

import io.gokafka.api.request.SchemaVersion;
import java.util.List;
import java.util.stream.Collectors;

/** Schema versions as text and JSON. */
final class SchemaViews {
    private SchemaViews() {}

    /** The name in the form that commands accept. */
    static String name(SchemaVersion version) {
        return version.subject() + "@" + version.version();
    }

    static String names(List<SchemaVersion> versions) {
        return versions.stream()
                .map(version -> name(version) + (version.deleted() ? " (deleted)" : ""))
                .collect(Collectors.joining(", "));
    }

    record VersionJson(String subject, int version, int id, String type, boolean deleted, long registeredAt) {}

    static VersionJson json(SchemaVersion version) {
        return new VersionJson(
                version.subject(),
                version.version(),
                version.id(),
                version.type(),
                version.deleted(),
                version.registeredAt());
    }

    static List<VersionJson> json(List<SchemaVersion> versions) {
        return versions.stream().map(SchemaViews::json).toList();
    }
}
