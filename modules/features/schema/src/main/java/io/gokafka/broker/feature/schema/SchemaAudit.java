package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.AlterSchemaConfig;
import io.gokafka.api.request.AlterSchemaMode;
import io.gokafka.api.request.DeleteSchemaVersion;
import io.gokafka.api.request.DeleteSubject;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.security.access.Changes;
import java.util.StringJoiner;

/** Formats schema requests for the audit log. The line's permission names the subject, and schema texts are never logged. Pure. */
final class SchemaAudit {
    private SchemaAudit() {}

    static String of(RegisterSchema request) {
        return "register a schema of type " + Changes.cut(request.schema().type(), 32)
                + (request.id() == 0 ? "" : " with ID " + request.id())
                + (request.version() == 0 ? "" : " as version " + request.version());
    }

    static String of(DeleteSubject request) {
        return "delete all versions" + how(request.permanent());
    }

    static String of(DeleteSchemaVersion request) {
        return "delete "
                + (request.version() == SchemaVersion.LATEST ? "the latest version" : "version " + request.version())
                + how(request.permanent());
    }

    static String of(AlterSchemaConfig request) {
        StringJoiner parts = new StringJoiner(", ", "schemas: ", "");
        if (request.reset()) {
            parts.add("reset the compatibility level and normalize setting");
        }
        request.compatibility().ifPresent(level -> parts.add("set the compatibility level to " + level));
        request.normalize().ifPresent(normalize -> parts.add("set normalize=" + normalize));
        return parts.toString();
    }

    static String of(AlterSchemaMode request) {
        return "schemas: "
                + request.mode().map(mode -> "set the mode to " + mode).orElse("reset the mode")
                + (request.force() ? " (forced)" : "");
    }

    private static String how(boolean permanent) {
        return permanent ? " permanently" : " (soft delete)";
    }
}
