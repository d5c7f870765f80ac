package io.gokafka.broker.feature.schema.decision;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.feature.schema.state.SchemaCodec;
import io.gokafka.broker.feature.schema.state.SchemaContent;
import io.gokafka.broker.feature.schema.state.SchemaRecord;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.feature.schema.state.StoredSchema;
import io.gokafka.broker.feature.schema.state.Subject;
import io.gokafka.broker.state.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides a registration. Parsing and comparing are slow, so they run off the state's thread while the state may change. The decision
 * therefore only adds a version if the current state requires no further work.
 *
 * @param passed the comparisons that the candidate has passed
 * @param recoveries how often the cluster has been recovered
 * @param clusterId determines where this registry's own IDs continue after an import
 * @param now in epoch milliseconds
 * @param isImport whether a link is importing the version, in which case the mode does not apply
 */
public record Registration(
        RegisterSchema request,
        Candidate candidate,
        Set<Comparisons.Key> passed,
        Capacity capacity,
        int recoveries,
        String clusterId,
        long now,
        boolean isImport) {
    /** A lost majority may have issued IDs that no survivor knows, and records may carry them. */
    static final int IDS_SKIPPED_BY_RECOVERY = 1_000_000;

    /** The result of a decision. */
    public sealed interface Outcome {
        /** The subject has the schema. */
        record Done(RegisterSchema.Result result) implements Outcome {}

        /** The candidate must pass these comparisons first. */
        record Compare(Comparisons comparisons) implements Outcome {}

        /** The candidate's resolved identity must be compared with those of these schemas first. */
        record Resolve(List<StoredSchema> schemas) implements Outcome {}

        /** The references or the settings have changed since the candidate was parsed. */
        record ParseAgain() implements Outcome {}
    }

    /** Decides the registration against the current state. */
    public Decision<Outcome> decide(SchemasState state) {
        String subject = request.subject();
        if (!Resolution.of(state, subject, request.schema(), request.normalize())
                .equals(candidate.resolution())) {
            return Decision.unchanged(new Outcome.ParseAgain());
        }
        Optional<SchemaVersion> present = present(state);
        if (present.isPresent()) {
            return repeat(state, present.get());
        }
        List<StoredSchema> unresolved = request.id() == 0
                ? Queries.unresolved(state, subject, candidate, false)
                : state.ids().find(request.id()).filter(candidate::needsParsingOf).stream()
                        .toList();
        if (!unresolved.isEmpty()) {
            return Decision.<Outcome>unchanged(new Outcome.Resolve(unresolved));
        }
        if (request.id() == 0 || !isImport(state)) {
            candidate.checkValid();
        }
        if (!isImport) {
            SettingsDecisions.checkWritable(state, subject);
        }
        return isImport(state) ? importVersion(state) : addNextVersion(state);
    }

    private boolean isImport(SchemasState state) {
        return isImport || SettingsDecisions.inEffect(state, request.subject()).mode() == SchemaMode.IMPORT;
    }

    /** The existing version that makes this request a duplicate. */
    private Optional<SchemaVersion> present(SchemasState state) {
        if (request.id() == 0 && request.version() == 0) {
            return Subjects.holding(state, request.subject(), candidate, false);
        }
        return state.subject(request.subject()).stream()
                .flatMap(subject -> subject.newestFirst(request.id() != 0 && request.version() != 0))
                .filter(each -> request.id() == 0 || request.id() == each.id())
                .filter(each -> request.version() == 0 || request.version() == each.version())
                .filter(each -> request.id() == 0
                        ? Subjects.holds(state, each, candidate)
                        : isImportOf(state.ids().get(each.id())))
                .findFirst();
    }

    private boolean isImportOf(StoredSchema stored) {
        return candidate.isEquivalentTo(stored) && stored.content().hasTypeAndReferencesOf(candidate.content());
    }

    private Decision<Outcome> repeat(SchemasState state, SchemaVersion present) {
        StoredSchema stored = state.ids().get(present.id());
        SchemaEntry entry = request.id() == 0 ? SchemaEntry.of(stored) : importedAgain(state, stored);
        Outcome done = new Outcome.Done(
                entry.asResult(present.subject(), present.version(), present.deleted(), present.registeredAt(), false));
        if (entry.records().isEmpty()) {
            return Decision.unchanged(done);
        }
        if (!isImport(state)) {
            throw notPermitted("schema ID " + entry.id()
                    + " does not have this GUID or metadata in this registry; to add them, set the mode to IMPORT for "
                    + Subjects.text(request.subject()));
        }
        checkRoom(state, entry.bytes());
        return SchemaCodec.decision(entry.records(), done);
    }

    private SchemaEntry importedAgain(SchemasState state, StoredSchema stored) {
        return SchemaEntry.importedAgain(state, stored, candidate.content().metadata(), request.guid());
    }

    private Decision<Outcome> addNextVersion(SchemasState state) {
        int version = nextVersion(state);
        if (request.id() != 0 || (request.version() != 0 && request.version() != version)) {
            throw notPermitted("the registry assigns IDs and versions because " + Subjects.text(request.subject())
                    + " is not in IMPORT mode. The next version is " + version);
        }
        candidate.resolution().checkLive(state);
        Comparisons left = Comparisons.forNextVersion(state, request.subject(), passed);
        if (!left.steps().isEmpty()) {
            return Decision.<Outcome>unchanged(new Outcome.Compare(left));
        }
        SchemaContent content = candidate
                .content()
                .withMetadata(MetadataRules.ofNewVersion(
                        state, request.subject(), candidate.content().metadata(), version));
        // The derived GUID finds the same text, for which an earlier release may have stored another identity.
        Optional<StoredSchema> equal = state.ids()
                .withMeaning(content.meaning())
                .or(() -> state.ids().withGuid(content.derivedGuid()).stream()
                        .filter(candidate::matches)
                        .findFirst())
                .or(() -> candidate
                        .acceptedForm()
                        .flatMap(form -> state.ids()
                                .withMeaning(
                                        form.withMetadata(content.metadata()).meaning())));
        if (equal.isPresent()) {
            return add(state, SchemaEntry.of(equal.get()), version, List.of());
        }
        SchemaRecord.IdsUsed used = state.ids().used();
        long skipped = (long) IDS_SKIPPED_BY_RECOVERY * Math.max(0, recoveries - used.recoveries());
        int id = following(used.lastId() + skipped, "the registry has run out of schema IDs");
        return add(
                state,
                SchemaEntry.added(state, id, content, Optional.empty()),
                version,
                skipped == 0 ? List.of() : List.of(new SchemaRecord.IdsUsed(id, recoveries, 0)));
    }

    private Decision<Outcome> importVersion(SchemasState state) {
        int id = request.id();
        if (id == 0) {
            throw notPermitted(Subjects.text(request.subject())
                    + " is in IMPORT mode; specify the schema's ID, or set the mode to READWRITE."
                    + " If 'gokafka schemas import' was interrupted, run it again instead");
        }
        Optional<StoredSchema> stored = state.ids().find(id);
        boolean keepsMeaning = stored.map(this::isImportOf)
                .orElseGet(() -> state.ids().mayMean(id, candidate.content().meaning()));
        if (!keepsMeaning) {
            throw notPermitted(
                    "ID " + id + " belongs to another schema, possibly a deleted one, and IDs cannot be reused");
        }
        int version = request.version() == 0 ? nextVersion(state) : request.version();
        SchemaVersion other = state.subject(request.subject())
                .map(subject -> subject.versions().get(version))
                .orElse(null);
        if (other != null) {
            throw notPermitted(Subjects.text(other) + " already exists with ID " + other.id()
                    + ", so it cannot be given ID " + id);
        }
        SchemaEntry entry = stored.map(schema -> importedAgain(state, schema))
                .orElseGet(() -> SchemaEntry.added(state, id, candidate.content(), request.guid()));
        return add(state, entry, version, isImport ? List.of() : gapAfter(state, id));
    }

    /** The other registry keeps assigning IDs after an imported one. A link knows more about that registry, and leaves its own gap. */
    private List<SchemaRecord> gapAfter(SchemasState state, int id) {
        return IdGap.lastIdAfterImportOf(id, state.ids().used().lastId(), clusterId).stream()
                .<SchemaRecord>mapToObj(lastId -> new SchemaRecord.IdsUsed(lastId, 0, 0))
                .toList();
    }

    private int nextVersion(SchemasState state) {
        return following(
                state.subject(request.subject()).map(Subject::lastVersion).orElse(0),
                Subjects.text(request.subject()) + " has run out of version numbers");
    }

    private static int following(long last, String whenUsedUp) {
        if (last >= Integer.MAX_VALUE) {
            throw notPermitted(whenUsedUp + "; the maximum is " + Integer.MAX_VALUE);
        }
        return (int) last + 1;
    }

    private Decision<Outcome> add(SchemasState state, SchemaEntry entry, int version, List<SchemaRecord> first) {
        String subject = request.subject();
        checkRoom(state, StoredSchema.bytesOf(subject) + entry.bytes());
        List<SchemaRecord> records = new ArrayList<>(first);
        records.addAll(entry.records());
        records.add(new SchemaRecord.VersionAdded(subject, version, entry.id(), now));
        return SchemaCodec.decision(records, new Outcome.Done(entry.asResult(subject, version, false, now, true)));
    }

    static RequestException notPermitted(String message) {
        return new RequestException(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, message);
    }

    /** Only an administrator, a link or a restore may choose the ID. */
    private void checkRoom(SchemasState state, long addedBytes) {
        Capacity room = request.id() == 0 ? capacity : capacity.undivided();
        room.check(state, request.subject(), addedBytes);
    }
}
