package io.gokafka.broker.feature.schema.decision;

import io.gokafka.api.request.CheckSchema;
import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.feature.schema.state.StoredSchema;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a new schema must be compared with.
 *
 * @param steps the newest version first
 */
public record Comparisons(CompatibilityLevel level, List<Step> steps) {
    /**
     * A comparison with one version.
     *
     * @param backward whether the new schema reads that version's data, or the other way around
     */
    public record Step(int version, StoredSchema schema, boolean backward) {
        /** Equal for all steps with the same result, since an ID never changes its meaning. */
        public Key key() {
            return new Key(schema.id(), backward);
        }
    }

    /** See {@link Step#key}. */
    public record Key(int id, boolean backward) {}

    /** The comparisons that a registration has not passed yet. */
    static Comparisons forNextVersion(SchemasState state, String subject, Set<Key> passed) {
        CompatibilityLevel level = SettingsDecisions.inEffect(state, subject).compatibility();
        Stream<SchemaVersion> versions = state.subject(subject).stream().flatMap(each -> each.newestFirst(false));
        return of(state, level, level.isTransitive() ? versions : versions.limit(1), passed);
    }

    /** The comparisons for a check. A schema that the subject already has needs none, because registering it would succeed. */
    public static Comparisons forCheck(SchemasState state, CheckSchema request, Candidate candidate) {
        String subject = request.subject();
        CompatibilityLevel level = SettingsDecisions.inEffect(state, subject).compatibility();
        boolean isHeld = Subjects.holding(state, subject, candidate, false).isPresent();
        if (!isHeld) {
            candidate.checkValid();
        }
        if (request.version() == 0) {
            return isHeld ? new Comparisons(level, List.of()) : forNextVersion(state, subject, Set.of());
        }
        return request.version() == SchemaVersion.LATEST
                        && Subjects.find(state, subject, false).isEmpty()
                ? new Comparisons(level, List.of())
                : of(state, level, Stream.of(Subjects.version(state, subject, request.version(), false)), Set.of());
    }

    private static Comparisons of(
            SchemasState state, CompatibilityLevel level, Stream<SchemaVersion> versions, Set<Key> passed) {
        List<Boolean> directions = Stream.of(true, false)
                .filter(backward -> backward ? level.isBackward() : level.isForward())
                .toList();
        return new Comparisons(
                level,
                versions.flatMap(version -> directions.stream()
                                .map(backward ->
                                        new Step(version.version(), state.ids().get(version.id()), backward)))
                        .filter(step -> !passed.contains(step.key()))
                        .toList());
    }
}
