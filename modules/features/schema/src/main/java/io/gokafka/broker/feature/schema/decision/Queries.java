package io.gokafka.broker.feature.schema.decision;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeSchemaSettings;
import io.gokafka.api.request.DescribeSchemaVersion;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindSchemaVersion;
import io.gokafka.api.request.ListSchemaVersions;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.ListSubjects;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.feature.schema.state.StoredSchema;
import io.gokafka.broker.feature.schema.state.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/** Read-only queries on the state. Pages are bounded, so a listing ties up neither the state's thread nor much memory. */
public final class Queries {
    private static final int PAGE_ENTRIES = 2000;
    private static final int PAGE_CHARACTERS = 1 << 20;

    private Queries() {}

    /** A schema with its versions. */
    public static DescribeSchema.Result schema(SchemasState state, SchemaKey key) {
        return state.published(key).orElseThrow(() -> unknown(key));
    }

    /** The error for an ID or GUID that does not exist. */
    public static RequestException unknown(SchemaKey key) {
        return new RequestException(ErrorCode.UNKNOWN_SCHEMA, "no schema found with " + key);
    }

    /** One version. */
    public static DescribeSchemaVersion.Result version(SchemasState state, DescribeSchemaVersion request) {
        SchemaVersion version = Subjects.version(state, request.subject(), request.version(), request.includeDeleted());
        StoredSchema schema = state.ids().get(version.id());
        return new DescribeSchemaVersion.Result(
                version,
                schema.definition(),
                schema.dependencies(),
                state.referrersOf(version).toList());
    }

    /** The versions of a subject. */
    public static ListSchemaVersions.Result versions(SchemasState state, ListSchemaVersions request) {
        Subject subject = Subjects.require(state, request.subject(), request.includeDeleted());
        return new ListSchemaVersions.Result(
                subject.newestFirst(request.includeDeleted()).toList().reversed());
    }

    /** Resolves the references of a schema that is being looked up. An unknown subject is rejected before anything is parsed. */
    public static Resolution resolve(SchemasState state, FindSchemaVersion request) {
        var _ = Subjects.require(state, request.subject(), request.includeDeleted());
        return Resolution.of(state, request.subject(), request.schema(), request.normalize());
    }

    /** The version that has a schema. */
    public static Optional<FindSchemaVersion.Result> find(
            SchemasState state, FindSchemaVersion request, Candidate candidate) {
        var _ = Subjects.require(state, request.subject(), request.includeDeleted());
        return Subjects.holding(state, request.subject(), candidate, request.includeDeleted())
                .map(version -> new FindSchemaVersion.Result(
                        version, state.ids().get(version.id()).definition()));
    }

    /** The subject's schemas that must be parsed again to compare them with the candidate. Empty if a version is already known to match. */
    public static List<StoredSchema> unresolved(
            SchemasState state, String subject, Candidate candidate, boolean includeDeleted) {
        return Subjects.holding(state, subject, candidate, includeDeleted).isPresent()
                ? List.of()
                : state.subject(subject).stream()
                        .flatMap(versions -> versions.newestFirst(includeDeleted))
                        .map(SchemaVersion::id)
                        .distinct()
                        .map(state.ids()::get)
                        .filter(candidate::needsParsingOf)
                        .toList();
    }

    /** A version with its schema. */
    public record Held(SchemaVersion version, StoredSchema schema) {}

    /** The subject's versions with the same type and references as a schema, newest first, including soft-deleted ones. */
    public static List<Held> similar(SchemasState state, String subject, Candidate candidate) {
        return Subjects.require(state, subject, true)
                .newestFirst(true)
                .map(version -> new Held(version, state.ids().get(version.id())))
                .filter(held -> held.schema().content().hasTypeAndReferencesOf(candidate.content()))
                .toList();
    }

    /** A page of subjects. */
    public static ListSubjects.Result subjects(SchemasState state, ListSubjects request) {
        List<ListSubjects.Subject> page = new ArrayList<>();
        for (Map.Entry<String, Subject> each :
                from(state, request.prefix(), request.after()).entrySet()) {
            if (!each.getKey().startsWith(request.prefix())) {
                break;
            }
            int count = each.getValue().count(request.includeDeleted());
            if (count > 0 && !each.getKey().equals(request.after())) {
                if (page.size() == PAGE_ENTRIES) {
                    return new ListSubjects.Result(
                            page, Optional.of(page.getLast().name()));
                }
                DescribeSchemaSettings.Result settings = SettingsDecisions.inEffect(state, each.getKey());
                page.add(new ListSubjects.Subject(
                        each.getValue().latest(), count, settings.compatibility(), settings.mode()));
            }
        }
        return new ListSubjects.Result(page, Optional.empty());
    }

    /** A page of versions with their texts. */
    public static ListSchemas.Result schemas(SchemasState state, ListSchemas request) {
        ListSchemas.Position after = request.after().orElse(new ListSchemas.Position("", 0));
        List<ListSchemas.Entry> page = new ArrayList<>();
        long characters = 0;
        for (Map.Entry<String, Subject> each :
                from(state, request.prefix(), after.subject()).entrySet()) {
            if (!each.getKey().startsWith(request.prefix())) {
                break;
            }
            int afterVersion = each.getKey().equals(after.subject()) ? after.version() : 0;
            Subject subject = each.getValue();
            for (SchemaVersion version : request.latestOnly()
                    ? List.of(subject.latest())
                    : subject.versions().tailMap(afterVersion).values()) {
                if (version.version() <= afterVersion || (version.deleted() && !request.includeDeleted())) {
                    continue;
                }
                if (page.size() == PAGE_ENTRIES || characters >= PAGE_CHARACTERS) {
                    return new ListSchemas.Result(
                            page, Optional.of(page.getLast().position()));
                }
                SchemaDefinition schema = state.ids().get(version.id()).definition();
                page.add(new ListSchemas.Entry(version, schema));
                characters += schema.text().length()
                        + StoredSchema.bytesOf(schema.metadata())
                        + version.subject().length()
                        + schema.references().stream()
                                .mapToLong(used ->
                                        used.name().length() + used.subject().length())
                                .sum();
            }
        }
        return new ListSchemas.Result(page, Optional.empty());
    }

    private static NavigableMap<String, Subject> from(SchemasState state, String prefix, String after) {
        return state.subjects().tailMap(prefix.compareTo(after) > 0 ? prefix : after, true);
    }
}
