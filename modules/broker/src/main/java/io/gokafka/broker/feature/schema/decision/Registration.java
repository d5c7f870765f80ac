package io.gokafka.broker.feature.schema.decision;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.feature.schema.state.SchemaCodec;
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
 * Decides a registration. Parsing and comparing take long, so they run off the state's thread, and the state may change meanwhile. The
 * decision therefore adds a version only when the present state asks for no work that has not been done.
 *
 * @param passed the comparisons that the candidate has passed
 * @param recoveries how often the cluster was recovered
 * @param now in milliseconds since 1970
 */
public record Registration(
        RegisterSchema request,
        Candidate candidate,
        Set<Comparisons.Key> passed,
        Capacity capacity,
        int recoveries,
        long now) {
    /** A lost majority may have given out ids that no survivor has heard of, and records may carry these ids. */
    static final int IDS_SKIPPED_BY_RECOVERY = 1_000_000;

    /** What a decision comes to. */
    public sealed interface Outcome {
        /** The subject has the schema. */
        record Done(RegisterSchema.Result result) implements Outcome {}

        /** The candidate must pass these comparisons first. */
        record Compare(Comparisons comparisons) implements Outcome {}

        /** The references or the settings have changed since the candidate was parsed. */
        record ParseAgain() implements Outcome {}
    }

    /** Decides. */
    public Decision<Outcome> decide(SchemasState state) {
        String subject = request.subject();
        if (!Resolution.of(state, subject, request.schema(), request.normalize())
                .equals(candidate.resolution())) {
            return Decision.unchanged(new Outcome.ParseAgain());
        }
        Optional<SchemaVersion> present = present(state);
        if (present.isPresent()) {
            SchemaDefinition stored = state.ids().get(present.get().id()).definition();
            return Decision.unchanged(new Outcome.Done(new RegisterSchema.Result(present.get(), stored, false)));
        }
        SettingsDecisions.checkWritable(state, subject);
        return SettingsDecisions.inEffect(state, subject).mode() == SchemaMode.IMPORT
                ? importVersion(state)
                : addNextVersion(state);
    }

    /** The version that makes this request a repetition. */
    private Optional<SchemaVersion> present(SchemasState state) {
        boolean normalize = candidate.resolution().normalize();
        if (request.id() == 0 && request.version() == 0) {
            return Subjects.holding(state, request.subject(), candidate.content(), normalize, false);
        }
        return state.subject(request.subject()).stream()
                .flatMap(subject -> subject.newestFirst(request.id() != 0 && request.version() != 0))
                .filter(each -> request.id() == 0 || request.id() == each.id())
                .filter(each -> request.version() == 0 || request.version() == each.version())
                .filter(each -> state.ids().get(each.id()).content().matches(candidate.content(), normalize))
                .findFirst();
    }

    private Decision<Outcome> addNextVersion(SchemasState state) {
        int version = nextVersion(state);
        if (request.id() != 0 || (request.version() != 0 && request.version() != version)) {
            throw notPermitted("the registry chooses ids and versions, because " + Subjects.text(request.subject())
                    + " is not in the mode IMPORT. The next version is " + version);
        }
        candidate.resolution().checkLive(state);
        Comparisons left = Comparisons.forNextVersion(state, request.subject(), passed);
        if (!left.steps().isEmpty()) {
            return Decision.<Outcome>unchanged(new Outcome.Compare(left));
        }
        Optional<StoredSchema> equal = state.ids().withMeaning(candidate.meaning());
        if (equal.isPresent()) {
            return add(state, equal.get().id(), version, List.of());
        }
        SchemaRecord.IdsUsed used = state.ids().used();
        long skipped = (long) IDS_SKIPPED_BY_RECOVERY * Math.max(0, recoveries - used.recoveries());
        int id = following(used.lastId() + skipped, "the registry has used up its ids");
        return add(state, id, version, skipped == 0 ? List.of() : List.of(new SchemaRecord.IdsUsed(id, recoveries, 0)));
    }

    private Decision<Outcome> importVersion(SchemasState state) {
        int id = request.id();
        if (id == 0) {
            throw notPermitted(Subjects.text(request.subject())
                    + " is in the mode IMPORT: send the schema's id, or set the mode READWRITE");
        }
        boolean keepsMeaning = state.ids()
                .find(id)
                .map(stored -> stored.content()
                        .matches(candidate.content(), candidate.resolution().normalize()))
                .orElseGet(() -> state.ids().mayMean(id, candidate.meaning()));
        if (!keepsMeaning) {
            throw notPermitted("the id " + id
                    + " is taken by another schema, or by a deleted one, and an id never changes its meaning");
        }
        int version = request.version() == 0 ? nextVersion(state) : request.version();
        SchemaVersion other = state.subject(request.subject())
                .map(subject -> subject.versions().get(version))
                .orElse(null);
        if (other != null) {
            throw notPermitted(
                    Subjects.text(other) + " exists with the id " + other.id() + ", so it cannot get the id " + id);
        }
        return add(state, id, version, List.of());
    }

    private int nextVersion(SchemasState state) {
        return following(
                state.subject(request.subject()).map(Subject::lastVersion).orElse(0),
                Subjects.text(request.subject()) + " has used up its versions");
    }

    private static int following(long last, String whenUsedUp) {
        if (last >= Integer.MAX_VALUE) {
            throw notPermitted(whenUsedUp + ": the highest number is " + Integer.MAX_VALUE);
        }
        return (int) last + 1;
    }

    private Decision<Outcome> add(SchemasState state, int id, int version, List<SchemaRecord> first) {
        String subject = request.subject();
        Optional<StoredSchema> stored = state.ids().find(id);
        capacity.check(state, StoredSchema.bytesOf(subject) + (stored.isPresent() ? 0 : candidate.bytes()));
        List<SchemaRecord> records = new ArrayList<>(first);
        if (stored.isEmpty()) {
            records.add(new SchemaRecord.SchemaAdded(id, candidate.content()));
        }
        records.add(new SchemaRecord.VersionAdded(subject, version, id, now));
        SchemaDefinition schema =
                stored.map(StoredSchema::definition).orElse(candidate.content().definition());
        SchemaVersion added = new SchemaVersion(subject, version, id, schema.type(), false, now);
        return SchemaCodec.decision(records, new Outcome.Done(new RegisterSchema.Result(added, schema, true)));
    }

    private static RequestException notPermitted(String message) {
        return new RequestException(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, message);
    }
}
