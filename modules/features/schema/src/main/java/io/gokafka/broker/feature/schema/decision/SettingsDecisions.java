package io.gokafka.broker.feature.schema.decision;

import io.gokafka.api.request.AlterSchemaConfig;
import io.gokafka.api.request.AlterSchemaMode;
import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.DescribeSchemaSettings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.broker.feature.schema.state.SchemaCodec;
import io.gokafka.broker.feature.schema.state.SchemaRecord;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.feature.schema.state.StoredSchema;
import io.gokafka.broker.state.Decision;
import java.util.List;
import java.util.Optional;

/** Resolves the effective settings, and decides changes to them. */
public final class SettingsDecisions {
    private SettingsDecisions() {}

    /** A subject's own setting applies, or else the registry's, or else the default. */
    public static DescribeSchemaSettings.Result inEffect(SchemasState state, String subject) {
        SchemaSettings own = state.settings(subject);
        SchemaSettings registry = state.settings(SchemaSettings.REGISTRY);
        return new DescribeSchemaSettings.Result(
                own,
                own.compatibility().or(registry::compatibility).orElse(CompatibilityLevel.BACKWARD),
                own.normalize().or(registry::normalize).orElse(false),
                registry.mode()
                        .filter(SchemaMode.READONLY_OVERRIDE::equals)
                        .or(own::mode)
                        .or(registry::mode)
                        .orElse(SchemaMode.READWRITE));
    }

    /** Changes the compatibility level and the normalization. */
    public static Decision<AlterSchemaConfig.Result> alter(
            SchemasState state, AlterSchemaConfig request, Capacity capacity) {
        SchemaSettings before = state.settings(request.subject());
        SchemaSettings kept = request.reset() ? SchemaSettings.NONE : before;
        SchemaSettings after = new SchemaSettings(
                request.compatibility().or(kept::compatibility),
                request.normalize().or(kept::normalize),
                before.mode());
        if (!after.equals(before)) {
            checkWritable(state, request.subject());
        }
        return change(state, request.subject(), after, capacity, new AlterSchemaConfig.Result(before));
    }

    /** Changes the mode. */
    public static Decision<AlterSchemaMode.Result> alter(
            SchemasState state, AlterSchemaMode request, Capacity capacity) {
        String subject = request.subject();
        boolean beginsImport = request.mode().equals(Optional.of(SchemaMode.IMPORT))
                && inEffect(state, subject).mode() != SchemaMode.IMPORT;
        if (beginsImport && !request.force() && hasSchemas(state, subject)) {
            throw new RequestException(
                    ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED,
                    Subjects.text(subject)
                            + " already has schemas, and IMPORT mode skips compatibility checks; delete the schemas or force the mode change");
        }
        SchemaSettings before = state.settings(subject);
        SchemaSettings after = new SchemaSettings(before.compatibility(), before.normalize(), request.mode());
        return change(state, subject, after, capacity, new AlterSchemaMode.Result(before));
    }

    /** Applies the settings that a link has read to a subject. The registry as a whole keeps its own mode. */
    public static Decision<Boolean> copy(SchemasState state, String subject, SchemaSettings there, Capacity capacity) {
        Optional<SchemaMode> mode = subject.equals(SchemaSettings.REGISTRY)
                ? state.settings(subject).mode()
                : there.mode();
        return change(
                state,
                subject,
                new SchemaSettings(there.compatibility(), there.normalize(), mode),
                capacity.undivided(),
                true);
    }

    private static boolean hasSchemas(SchemasState state, String subject) {
        return subject.equals(SchemaSettings.REGISTRY)
                ? state.subjects().values().stream().anyMatch(each -> each.count(false) > 0)
                : Subjects.find(state, subject, false).isPresent();
    }

    private static <T> Decision<T> change(
            SchemasState state, String subject, SchemaSettings after, Capacity capacity, T response) {
        SchemaSettings before = state.settings(subject);
        if (after.equals(before)) {
            return Decision.unchanged(response);
        }
        if (!subject.equals(SchemaSettings.REGISTRY) && before.equals(SchemaSettings.NONE)) {
            Subjects.checkName(subject);
            capacity.check(state, subject, StoredSchema.bytesOf(subject));
        }
        return SchemaCodec.decision(List.of(new SchemaRecord.SettingsChanged(subject, after)), response);
    }

    /** Rejects a change in a read-only mode. */
    static void checkWritable(SchemasState state, String subject) {
        SchemaMode mode = inEffect(state, subject).mode();
        if (mode == SchemaMode.READONLY || mode == SchemaMode.READONLY_OVERRIDE) {
            throw new RequestException(
                    ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED,
                    Subjects.text(subject) + " is in " + mode
                            + " mode; set the mode to READWRITE before making changes");
        }
    }
}
