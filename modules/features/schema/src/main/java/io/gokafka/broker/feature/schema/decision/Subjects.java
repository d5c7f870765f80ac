package io.gokafka.broker.feature.schema.decision;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.feature.schema.state.SchemaContent;
import io.gokafka.broker.feature.schema.state.SchemaIds;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.feature.schema.state.StoredSchema;
import io.gokafka.broker.feature.schema.state.Subject;
import io.gokafka.broker.text.Printable;
import java.util.Comparator;
import java.util.Optional;

/** Validates subject names, and looks up subjects and versions with helpful errors. */
public final class Subjects {
    /** Room for a topic's name and a record's full name. */
    static final int MAX_NAME_LENGTH = 1000;

    private Subjects() {}

    /** Rejects an invalid subject name. */
    public static void checkName(String name) {
        if (!isPlain(name)) {
            throw new RequestException(
                    ErrorCode.INVALID_SUBJECT,
                    "invalid subject name '" + Printable.text(name) + "': it must be 1 to " + MAX_NAME_LENGTH
                            + " characters long, with no control characters");
        }
    }

    /** An unpaired surrogate has no UTF-8 form, so the stored name would differ. */
    static boolean isPlain(String name) {
        return !name.isEmpty()
                && name.length() <= MAX_NAME_LENGTH
                && name.codePoints()
                        .noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
    }

    /** For messages: {@code subject 'orders-value'}, or {@code the registry}. */
    public static String text(String subject) {
        return subject.equals(SchemaSettings.REGISTRY) ? "the registry" : "subject '" + Printable.text(subject) + "'";
    }

    static String text(SchemaVersion version) {
        return "version " + version.version() + " of " + text(version.subject());
    }

    static Optional<Subject> find(SchemasState state, String name, boolean includeDeleted) {
        return state.subject(name).filter(subject -> subject.count(includeDeleted) > 0);
    }

    static Subject require(SchemasState state, String name, boolean includeDeleted) {
        return find(state, name, includeDeleted)
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_SUBJECT,
                        "subject '" + Printable.text(name)
                                + (state.subject(name).isPresent() ? "' is soft-deleted" : "' does not exist")));
    }

    static SchemaVersion version(SchemasState state, String name, int version, boolean includeDeleted) {
        if (version < 1 && version != SchemaVersion.LATEST) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST, "the version must be at least 1 (or -1 for the latest), not " + version);
        }
        Subject subject = require(state, name, includeDeleted);
        SchemaVersion found = version == SchemaVersion.LATEST
                ? subject.latest()
                : subject.versions().get(version);
        if (found == null) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_SCHEMA_VERSION,
                    text(name) + " has no version " + version + "; its latest version is "
                            + subject.latest().version());
        }
        if (found.deleted() && !includeDeleted) {
            throw new RequestException(ErrorCode.UNKNOWN_SCHEMA_VERSION, text(found) + " is soft-deleted");
        }
        return found;
    }

    /**
     * The newest version with this schema. A match on the stored identities wins, so that a text keeps its ID. After that, live versions
     * are preferred to deleted ones, exact matches to normalized ones, and equal metadata to different metadata.
     */
    static Optional<SchemaVersion> holding(
            SchemasState state, String name, Candidate candidate, boolean includeDeleted) {
        SchemaIds ids = state.ids();
        SchemaContent sent = candidate.content();
        return state.subject(name).stream()
                .flatMap(subject -> subject.newestFirst(includeDeleted))
                .filter(each -> holds(state, each, candidate))
                .min(Comparator.comparing((SchemaVersion each) -> !candidate.matches(ids.get(each.id())))
                        .thenComparing(SchemaVersion::deleted)
                        .thenComparing(each -> !ids.get(each.id()).content().matches(sent, false))
                        .thenComparing(
                                each -> !ids.get(each.id()).content().metadata().equals(sent.metadata())));
    }

    static boolean holds(SchemasState state, SchemaVersion version, Candidate candidate) {
        StoredSchema stored = state.ids().get(version.id());
        return candidate.isEquivalentTo(stored)
                && MetadataRules.finds(
                        candidate.content().metadata(), stored.content().metadata(), version.version());
    }
}
