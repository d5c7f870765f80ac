package io.gokafka.broker.feature.schema.decision;

import io.gokafka.api.request.DeleteSchemaVersion;
import io.gokafka.api.request.DeleteSubject;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.feature.schema.state.SchemaCodec;
import io.gokafka.broker.feature.schema.state.SchemaRecord;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.feature.schema.state.Subject;
import io.gokafka.broker.state.Decision;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Soft and permanent deletion. A live schema never loses a reference, and a readable ID never loses the text of one. */
public final class Deletions {
    private Deletions() {}

    /** Deletes all versions of a subject, and its settings. */
    public static Decision<DeleteSubject.Result> delete(SchemasState state, DeleteSubject request) {
        String name = request.subject();
        Subject subject = Subjects.require(state, name, true);
        SettingsDecisions.checkWritable(state, name);
        checkOrder(
                subject.count(false) == 0,
                request.permanent(),
                Subjects.text(name),
                ErrorCode.SUBJECT_SOFT_DELETED,
                ErrorCode.SUBJECT_NOT_SOFT_DELETED);
        List<SchemaVersion> versions =
                subject.newestFirst(request.permanent()).toList().reversed();
        versions.forEach(each -> checkUnreferenced(
                state, each, request.permanent(), user -> user.subject().equals(name)));
        List<Integer> numbers = versions.stream().map(SchemaVersion::version).toList();
        return SchemaCodec.decision(
                List.of(
                        new SchemaRecord.VersionsDeleted(name, numbers, request.permanent()),
                        new SchemaRecord.SettingsChanged(name, SchemaSettings.NONE)),
                new DeleteSubject.Result(numbers));
    }

    /** Deletes one version. For a permanent deletion, "latest" means the highest version, even if it is soft-deleted. */
    public static Decision<DeleteSchemaVersion.Result> delete(SchemasState state, DeleteSchemaVersion request) {
        String name = request.subject();
        boolean isLatest = request.version() == SchemaVersion.LATEST;
        SchemaVersion version = isLatest && request.permanent()
                ? Subjects.require(state, name, true).versions().lastEntry().getValue()
                : Subjects.version(state, name, request.version(), !isLatest);
        SettingsDecisions.checkWritable(state, name);
        checkOrder(
                version.deleted(),
                request.permanent(),
                Subjects.text(version),
                ErrorCode.SCHEMA_VERSION_SOFT_DELETED,
                ErrorCode.SCHEMA_VERSION_NOT_SOFT_DELETED);
        checkUnreferenced(state, version, request.permanent(), _ -> false);
        return SchemaCodec.decision(
                List.of(new SchemaRecord.VersionsDeleted(name, List.of(version.version()), request.permanent())),
                new DeleteSchemaVersion.Result(version.version()));
    }

    /** Deletes a version that a link imported, regardless of the subject's mode. Does nothing if the version now has another ID. */
    public static Decision<Boolean> deleteCopy(SchemasState state, SchemaVersion copied, boolean permanent) {
        Optional<SchemaVersion> version = state.subject(copied.subject())
                .map(subject -> subject.versions().get(copied.version()))
                .filter(found -> found.id() == copied.id() && (permanent || !found.deleted()));
        if (version.isEmpty()) {
            return Decision.unchanged(false);
        }
        checkUnreferenced(state, version.get(), permanent, _ -> false);
        return SchemaCodec.decision(
                List.of(new SchemaRecord.VersionsDeleted(copied.subject(), List.of(copied.version()), permanent)),
                true);
    }

    /** A permanent deletion must follow a soft one. */
    private static void checkOrder(
            boolean isDeleted, boolean permanent, String what, ErrorCode already, ErrorCode notYet) {
        if (isDeleted && !permanent) {
            throw new RequestException(already, what + " is already soft-deleted; delete it permanently to remove it");
        }
        if (!isDeleted && permanent) {
            throw new RequestException(notYet, what + " must be soft-deleted before it can be deleted permanently");
        }
    }

    /** The message names an ID, because the client may not be allowed to see the referring subject. */
    private static void checkUnreferenced(
            SchemasState state, SchemaVersion target, boolean permanent, Predicate<SchemaVersion> goesToo) {
        state.referrersOf(target)
                .filter(user -> (permanent || !user.deleted()) && !goesToo.test(user))
                .findFirst()
                .ifPresent(user -> {
                    throw new RequestException(
                            ErrorCode.SCHEMA_REFERENCED,
                            Subjects.text(target) + " is referenced by schema " + user.id()
                                    + "; delete the versions with that ID "
                                    + (permanent ? "permanently first" : "first"));
                });
    }
}
