package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.CheckSchema;
import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindSchemaVersion;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaConflict;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.broker.feature.schema.decision.Candidate;
import io.gokafka.broker.feature.schema.decision.Capacity;
import io.gokafka.broker.feature.schema.decision.Comparisons;
import io.gokafka.broker.feature.schema.decision.Queries;
import io.gokafka.broker.feature.schema.decision.Registration;
import io.gokafka.broker.feature.schema.decision.Resolution;
import io.gokafka.broker.feature.schema.decision.Subjects;
import io.gokafka.broker.feature.schema.state.StoredSchema;
import io.gokafka.broker.text.Printable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Registers, looks up and checks schemas on the registry's leader. Parsing and comparing happen between its calls to the state's thread.
 *
 * <p>Threading: thread-safe; blocks.
 *
 * @param recoveries how often the cluster or the registry's partition has been recovered
 * @param nanoTime a monotonic clock
 */
record Registrar(
        SchemaParser parser,
        Capacity capacity,
        IntSupplier recoveries,
        String clusterId,
        InstantSource clock,
        LongSupplier nanoTime) {
    /** No comparison starts later than this after the schema was parsed. */
    static final Duration CHECK_TIME = Duration.ofSeconds(4);

    /** No more versions are compared once there are this many conflicts. */
    private static final int ENOUGH_CONFLICTS = 50;

    RegisterSchema.Result register(RegisterSchema request, Registry registry, RequestContext client)
            throws InterruptedException {
        return register(request, registry, client, false);
    }

    /** Imports a version with its ID, regardless of the subject's mode. */
    RegisterSchema.Result copy(RegisterSchema request, Registry registry) throws InterruptedException {
        return register(request, registry, RequestContext.LOCAL, true);
    }

    private RegisterSchema.Result register(
            RegisterSchema request, Registry registry, RequestContext client, boolean isCopy)
            throws InterruptedException {
        Subjects.checkName(request.subject());
        if (request.id() < 0 || request.version() < 0) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "the ID and version must be at least 1, or 0 to let the registry assign them");
        }
        SchemaParser.Parsed parsed = parse(request, registry, client);
        Set<Comparisons.Key> passed = new HashSet<>();
        long deadline = deadline();
        while (true) {
            Registration registration = new Registration(
                    request,
                    parsed.candidate(),
                    Set.copyOf(passed),
                    capacity,
                    recoveries.getAsInt(),
                    clusterId,
                    clock.millis(),
                    isCopy);
            switch (registry.decide(registration::decide)) {
                case Registration.Outcome.Done(RegisterSchema.Result result) -> {
                    return result;
                }
                case Registration.Outcome.Compare(Comparisons comparisons) -> {
                    rejectConflicts(
                            request.subject(), comparisons.level(), conflicts(parsed, comparisons, deadline, client));
                    comparisons.steps().forEach(step -> passed.add(step.key()));
                }
                case Registration.Outcome.Resolve(List<StoredSchema> schemas) ->
                    parsed = resolve(parsed, schemas, deadline, client);
                case Registration.Outcome.ParseAgain() -> {
                    checkTime(deadline);
                    parsed = parse(request, registry, client);
                    passed.clear();
                }
            }
        }
    }

    private SchemaParser.Parsed parse(RegisterSchema request, Registry registry, RequestContext client)
            throws InterruptedException {
        Resolution resolution =
                registry.read(state -> Resolution.of(state, request.subject(), request.schema(), request.normalize()));
        return parser.parse(request.schema(), resolution, Sender.of(request, resolution), client);
    }

    /**
     * Records in the candidate which of these schemas share its resolved identity. The parser caches identities, so a retry gets further.
     */
    private SchemaParser.Parsed resolve(
            SchemaParser.Parsed parsed, List<StoredSchema> schemas, long deadline, RequestContext client) {
        Candidate candidate = parsed.candidate();
        Map<Integer, Boolean> equivalence = new HashMap<>();
        for (StoredSchema schema : schemas) {
            checkTime(deadline);
            equivalence.put(
                    schema.id(),
                    parser.resolvedIdentity(schema, candidate.resolution().normalize(), client)
                            .equals(candidate.resolvedIdentity()));
        }
        return new SchemaParser.Parsed(candidate.with(equivalence), parsed.schema());
    }

    private SchemaParser.Parsed resolveIn(
            String subject,
            boolean includeDeleted,
            SchemaParser.Parsed parsed,
            Registry registry,
            RequestContext client)
            throws InterruptedException {
        return parsed.candidate().resolvedIdentity().isEmpty()
                ? parsed
                : resolve(
                        parsed,
                        registry.read(state -> Queries.unresolved(state, subject, parsed.candidate(), includeDeleted)),
                        deadline(),
                        client);
    }

    FindSchemaVersion.Result find(FindSchemaVersion request, Registry registry, RequestContext client)
            throws InterruptedException {
        Resolution resolution = registry.read(state -> Queries.resolve(state, request));
        SchemaParser.Parsed sent = parser.parse(request.schema(), resolution, Sender.of(request.normalize()), client);
        SchemaParser.Parsed parsed = new SchemaParser.Parsed(sent.candidate().forLookup(), sent.schema());
        Optional<FindSchemaVersion.Result> found =
                registry.read(state -> Queries.find(state, request, parsed.candidate()));
        if (found.isEmpty()) {
            Candidate resolved = resolveIn(request.subject(), request.includeDeleted(), parsed, registry, client)
                    .candidate();
            if (resolved.equivalence().containsValue(true)) {
                found = registry.read(state -> Queries.find(state, request, resolved));
            }
        }
        if (found.isEmpty()
                && request.includeDeleted()
                && request.schema().type().equals(SchemaDefinition.PROTOBUF)) {
            found = findInAnyOrder(request.subject(), parsed, registry, client);
        }
        if (found.isEmpty()) {
            parsed.candidate().checkValid();
            throw new RequestException(
                    ErrorCode.UNKNOWN_SCHEMA,
                    "no version of " + Subjects.text(request.subject()) + " matches this schema");
        }
        return found.get();
    }

    /**
     * Confluent's Java deserializers, as used in Kafka Connect, fetch a schema by ID, print it in their own order, and look up its version,
     * including deleted ones. Serializers exclude deleted versions from their lookup, so no record gets its ID from here.
     */
    private Optional<FindSchemaVersion.Result> findInAnyOrder(
            String subject, SchemaParser.Parsed parsed, Registry registry, RequestContext client)
            throws InterruptedException {
        String wanted = parser.unorderedIdentity(parsed.schema(), client);
        long deadline = deadline();
        for (Queries.Held held : registry.read(state -> Queries.similar(state, subject, parsed.candidate()))) {
            checkTime(deadline);
            if (wanted.equals(parser.unorderedIdentity(held.schema(), client))) {
                return Optional.of(new FindSchemaVersion.Result(
                        held.version(), held.schema().definition()));
            }
        }
        return Optional.empty();
    }

    CheckSchema.Result check(CheckSchema request, Registry registry, RequestContext client)
            throws InterruptedException {
        Subjects.checkName(request.subject());
        Resolution resolution =
                registry.read(state -> Resolution.of(state, request.subject(), request.schema(), request.normalize()));
        SchemaParser.Parsed parsed = resolveIn(
                request.subject(),
                false,
                parser.parse(request.schema(), resolution, Sender.of(request.normalize()), client),
                registry,
                client);
        Comparisons comparisons = registry.read(state -> Comparisons.forCheck(state, request, parsed.candidate()));
        return new CheckSchema.Result(comparisons.level(), conflicts(parsed, comparisons, deadline(), client));
    }

    /** One conflict settles the result, so the search for more may stop early. Without a conflict, every comparison must run. */
    private List<SchemaConflict> conflicts(
            SchemaParser.Parsed parsed, Comparisons comparisons, long deadline, RequestContext client) {
        List<SchemaConflict> conflicts = new ArrayList<>();
        for (Comparisons.Step step : comparisons.steps()) {
            if (conflicts.size() >= ENOUGH_CONFLICTS || (!conflicts.isEmpty() && isOver(deadline))) {
                break;
            }
            checkTime(deadline);
            conflicts.addAll(parser.compare(parsed.schema(), step, client));
        }
        return conflicts;
    }

    private static void rejectConflicts(String subject, CompatibilityLevel level, List<SchemaConflict> conflicts) {
        if (!conflicts.isEmpty()) {
            throw new RequestException(
                    ErrorCode.INCOMPATIBLE_SCHEMA,
                    Printable.message("the schema is incompatible with an earlier schema of " + Subjects.text(subject)
                            + " at compatibility level " + level
                            + (conflicts.size() == 1
                                    ? ": "
                                    : ", in " + conflicts.size() + " places ('gokafka schemas check' lists them): ")
                            + conflicts.stream()
                                    .map(SchemaConflict::explanation)
                                    .collect(Collectors.joining(" Also, "))));
        }
    }

    private long deadline() {
        return nanoTime.getAsLong() + CHECK_TIME.toNanos();
    }

    private boolean isOver(long deadline) {
        return nanoTime.getAsLong() - deadline > 0;
    }

    private void checkTime(long deadline) {
        if (isOver(deadline)) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "the compatibility check did not finish within " + CHECK_TIME.toSeconds()
                            + " s; nothing was changed. Try again, delete old versions, or use a non-transitive compatibility level");
        }
    }
}
