package io.gokafka.broker.feature.schema.decision;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaDependency;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.text.Printable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Everything that parsing a schema needs from the state. A parsed schema stays valid as long as the state yields an equal resolution.
 *
 * @param references with version numbers in place of {@link SchemaVersion#LATEST}
 * @param ids the references' IDs, in order
 * @param dependencies the direct and indirect references
 * @param normalize whether the request or the subject's settings ask for normalization
 */
public record Resolution(
        List<SchemaDefinition.Reference> references,
        List<Integer> ids,
        List<SchemaDependency> dependencies,
        boolean normalize) {
    /** Looks up the references. Soft-deleted versions count, so that a schema that uses one can still be found. */
    public static Resolution of(SchemasState state, String subject, SchemaDefinition schema, boolean normalize) {
        if (schema.references().size() > SchemaLimits.MAX_REFERENCES) {
            throw invalid("the schema has " + schema.references().size() + " references, but at most "
                    + SchemaLimits.MAX_REFERENCES + " are allowed");
        }
        Map<String, SchemaVersion> targets = new LinkedHashMap<>();
        for (SchemaDefinition.Reference reference : schema.references()) {
            SchemaVersion target = target(state, reference, schema.type());
            if (!targets.computeIfAbsent(reference.name(), _ -> target).equals(target)) {
                throw invalid("duplicate reference name '" + Printable.text(reference.name()) + "'");
            }
        }
        List<SchemaDefinition.Reference> references = targets.entrySet().stream()
                .map(each -> new SchemaDefinition.Reference(
                        each.getKey(),
                        each.getValue().subject(),
                        each.getValue().version()))
                .toList();
        List<Integer> ids = targets.values().stream().map(SchemaVersion::id).toList();
        return new Resolution(
                references,
                ids,
                state.ids().dependencies(references, ids),
                normalize || SettingsDecisions.inEffect(state, subject).normalize());
    }

    private static SchemaVersion target(SchemasState state, SchemaDefinition.Reference reference, String type) {
        String name = "reference '" + Printable.text(reference.name()) + "'";
        if (!Subjects.isPlain(reference.name())) {
            throw invalid(name + ": the name must be 1 to " + Subjects.MAX_NAME_LENGTH
                    + " characters long, with no control characters");
        }
        SchemaVersion target;
        try {
            target = Subjects.version(state, reference.subject(), reference.version(), true);
        } catch (RequestException e) {
            throw invalid(name + ": " + e.failure().message() + ". Register the referenced schema first");
        }
        if (!target.type().equals(type)) {
            throw invalid(name + ": " + Subjects.text(target) + " has type " + target.type()
                    + ", but this schema has type " + Printable.text(type));
        }
        return target;
    }

    /** Rejects a new use of a soft-deleted version. */
    void checkLive(SchemasState state) {
        for (SchemaDefinition.Reference reference : references) {
            SchemaVersion target = Subjects.version(state, reference.subject(), reference.version(), true);
            if (target.deleted()) {
                throw invalid("reference '" + Printable.text(reference.name()) + "': " + Subjects.text(target)
                        + " is soft-deleted");
            }
        }
    }

    private static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_SCHEMA, message);
    }
}
