package io.gokafka.broker.feature.schema;

import static io.gokafka.broker.feature.schema.MemoryRegistry.avro;
import static io.gokafka.broker.feature.schema.MemoryRegistry.using;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.AlterSchemaConfig;
import io.gokafka.api.request.AlterSchemaMode;
import io.gokafka.api.request.CheckSchema;
import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.DeleteSchemaVersion;
import io.gokafka.api.request.DeleteSubject;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeSchemaVersion;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindSchemaVersion;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.ListSubjects;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaDependency;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.fake.TwoTeams;
import io.gokafka.broker.feature.schema.decision.Capacity;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.Teams;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RegistryDecisionsTest {
    private static final String ORDERS = "orders";

    private final MemoryRegistry registry = new MemoryRegistry();

    @Test
    void anEqualSchemaHasOneIdInAllSubjectsAndIsRegisteredOnce() {
        SchemaDefinition schema = avro("Order", "a");
        SchemaDefinition spaced =
                new SchemaDefinition(schema.type(), schema.text().replace(",", " ,\n "));
        SchemaVersion first = registry.register(ORDERS, schema);

        RegisterSchema.Result again = registry.ask(new RegisterSchema(ORDERS, spaced));
        assertEquals(first, again.version());
        assertFalse(again.created());
        assertEquals(first.id(), registry.register("other", spaced).id());
        assertEquals(
                first,
                registry.ask(new FindSchemaVersion(ORDERS, spaced, false, false))
                        .version());
        assertEquals(2, registry.ask(new DescribeSchema(first.id())).versions().size());
        assertEquals(
                first.id() + 1, registry.register(ORDERS, avro("Order", "a=")).id(), "a default makes another schema");
    }

    @Test
    void aConflictNamesTheVersionAndTheFieldAtEachLevel() {
        registry.register(ORDERS, avro("Order", "a"));
        registry.register(ORDERS, avro("Order", "a", "b="));
        registry.register(ORDERS, avro("Order", "b="));
        SchemaDefinition needsB = avro("Order", "b");

        assertEquals(List.of(), conflicts(CompatibilityLevel.NONE, avro("Other")));
        assertEquals(List.of(), conflicts(CompatibilityLevel.FULL, needsB));
        assertEquals(List.of("1 backward"), conflicts(CompatibilityLevel.BACKWARD_TRANSITIVE, needsB));
        assertEquals(List.of("2 forward", "1 forward"), conflicts(CompatibilityLevel.FORWARD_TRANSITIVE, needsB));
        assertEquals(
                List.of("2 forward", "1 backward", "1 forward"), conflicts(CompatibilityLevel.FULL_TRANSITIVE, needsB));
        assertEquals(List.of(), conflicts(CompatibilityLevel.FORWARD, avro("Order", "c")));
        assertEquals(List.of("3 backward"), conflicts(CompatibilityLevel.BACKWARD, avro("Order", "c")));

        String message = refused(ErrorCode.INCOMPATIBLE_SCHEMA, new RegisterSchema(ORDERS, avro("Order", "price")));
        assertTrue(
                message.contains("version 3") && message.contains("price") && message.contains("To make it compatible"),
                message);
    }

    private List<String> conflicts(CompatibilityLevel level, SchemaDefinition schema) {
        registry.setLevel(ORDERS, level);
        return registry.ask(new CheckSchema(ORDERS, schema, 0, false)).conflicts().stream()
                .map(each -> each.version() + (each.backward() ? " backward" : " forward"))
                .toList();
    }

    @Test
    void aVersionThatArrivesDuringTheCheckIsComparedToo() {
        registry.register(ORDERS, avro("Order", "a"));
        registry.beforeDecisions(() -> {}, () -> registry.register(ORDERS, avro("Order", "b=")));

        String message = refused(ErrorCode.INCOMPATIBLE_SCHEMA, new RegisterSchema(ORDERS, avro("Order", "a", "c=")));
        assertTrue(message.contains("version 2"), message);
    }

    @Test
    void aLevelThatIsRaisedDuringTheCheckApplies() {
        registry.register(ORDERS, avro("Order", "a"));
        registry.beforeDecisions(() -> {}, () -> registry.setLevel(SchemaSettings.REGISTRY, CompatibilityLevel.FULL));

        refused(ErrorCode.INCOMPATIBLE_SCHEMA, new RegisterSchema(ORDERS, avro("Order")));
    }

    @Test
    void aReferenceThatIsReplacedDuringTheCheckIsResolvedAgain() {
        registry.register("Part", avro("Part", "a"));
        registry.beforeDecisions(() -> {
            registry.purge("Part");
            registry.register("Part", avro("Part", "b"));
        });

        int id = registry.register(ORDERS, using("Order", "Part", 1)).id();
        assertEquals(
                2,
                registry.ask(new DescribeSchema(id)).dependencies().getFirst().id());
    }

    @Test
    void referencesMustExistAndBlockDeletion() {
        refused(ErrorCode.INVALID_SCHEMA, new RegisterSchema("Line", using("Line", "Part", 1)));
        registry.register("Part", avro("Part", "a"));
        registry.register("Line", using("Line", "Part", SchemaVersion.LATEST));
        int order = registry.register(ORDERS, using("Order", "Line", 1)).id();

        assertEquals(
                List.of(
                        new SchemaDefinition.Reference("Part", "Part", 1),
                        new SchemaDefinition.Reference("Line", "Line", 1)),
                registry.ask(new DescribeSchema(order)).dependencies().stream()
                        .map(SchemaDependency::reference)
                        .toList());
        refused(ErrorCode.SCHEMA_REFERENCED, new DeleteSubject("Line", false));
        refused(ErrorCode.SCHEMA_REFERENCED, new DeleteSchemaVersion("Part", 1, false));

        registry.ask(new DeleteSubject(ORDERS, false));
        registry.ask(new DeleteSubject("Line", false));
        refused(ErrorCode.INVALID_SCHEMA, new RegisterSchema("new", using("Order", "Line", 1)));
        refused(ErrorCode.SCHEMA_REFERENCED, new DeleteSubject("Line", true));
        assertEquals(
                2, registry.ask(new DescribeSchema(order)).dependencies().size(), "a softly deleted id stays readable");

        registry.ask(new DeleteSubject(ORDERS, true));
        registry.ask(new DeleteSubject("Line", true));
        registry.purge("Part");
        assertEquals(new SchemasState.Stats(0, 0, 0, 0), registry.state.stats());
    }

    @Test
    void deletionIsSoftFirstAndGivesNoIdOrVersionAgain() {
        registry.register(ORDERS, avro("Order", "a"));
        SchemaVersion second = registry.register(ORDERS, avro("Order"));

        refused(ErrorCode.SCHEMA_VERSION_NOT_SOFT_DELETED, new DeleteSchemaVersion(ORDERS, 2, true));
        refused(ErrorCode.SUBJECT_NOT_SOFT_DELETED, new DeleteSubject(ORDERS, true));
        assertEquals(
                2,
                registry.ask(new DeleteSchemaVersion(ORDERS, SchemaVersion.LATEST, false))
                        .version());
        refused(ErrorCode.SCHEMA_VERSION_SOFT_DELETED, new DeleteSchemaVersion(ORDERS, 2, false));
        refused(ErrorCode.UNKNOWN_SCHEMA_VERSION, new DescribeSchemaVersion(ORDERS, 2, false));
        assertTrue(registry.ask(new DescribeSchemaVersion(ORDERS, 2, true))
                .version()
                .deleted());

        registry.ask(new DeleteSchemaVersion(ORDERS, 2, true));
        refused(ErrorCode.UNKNOWN_SCHEMA, new DescribeSchema(second.id()));
        SchemaVersion third = registry.register(ORDERS, avro("Order"));
        assertEquals(List.of(3, 3), List.of(third.version(), third.id()));

        assertEquals(
                List.of(1, 3), registry.ask(new DeleteSubject(ORDERS, false)).versions());
        refused(ErrorCode.SUBJECT_SOFT_DELETED, new DeleteSubject(ORDERS, false));
        assertEquals(3, registry.register(ORDERS, avro("Order")).id(), "a softly deleted schema keeps its id");
    }

    @Test
    void anImportKeepsIdsAndVersionsButGivesNoIdASecondMeaning() {
        registry.register("old", avro("Old"));
        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, imported(avro("A"), 70, 4));
        refused(
                ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED,
                new AlterSchemaMode(SchemaSettings.REGISTRY, Optional.of(SchemaMode.IMPORT), false));
        registry.purge("old");
        registry.ask(new AlterSchemaMode(SchemaSettings.REGISTRY, Optional.of(SchemaMode.IMPORT), false));

        assertTrue(registry.ask(imported(avro("A"), 70, 4)).created());
        assertFalse(registry.ask(imported(avro("A"), 70, 4)).created());
        assertTrue(registry.ask(imported(avro("B"), 60, 2)).created(), "compatibility is not checked");
        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, imported(avro("C"), 70, 5));
        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, imported(avro("C"), 1, 5));
        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, imported(avro("C"), 71, 4));
        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, imported(avro("C"), 0, 0));
        assertTrue(registry.ask(imported(avro("Old"), 1, 1)).created(), "a deleted id may get its old meaning back");

        registry.setMode(SchemaSettings.REGISTRY, SchemaMode.READWRITE);
        SchemaVersion next = registry.register(ORDERS, avro("A", "a="));
        assertEquals(5, next.version());
    }

    @Test
    void newIdsStayAwayFromThoseThatTheImportedRegistryAssignsNext() {
        registry.setMode("theirs", SchemaMode.IMPORT);
        registry.ask(new RegisterSchema("theirs", avro("A"), false, 1, 1));
        int own = registry.register("ours", avro("B")).id();
        assertTrue(own > 50_000, "ID " + own);

        registry.ask(new RegisterSchema("theirs", avro("C"), false, 2, 2));
        assertEquals(own + 1, registry.register("more", avro("D")).id(), "one gap is enough");

        registry.ask(new RegisterSchema("theirs", avro("E"), false, own - 1, 3));
        assertTrue(registry.register("last", avro("F")).id() > own + 50_000, "the other registry has come close");
    }

    @Test
    void anImportUsesAnIdAgainAfterNormalizationWasTurnedOn() {
        SchemaDefinition unsorted = new SchemaDefinition("JSON", "{\"type\":\"string\",\"title\":\"A\"}");
        registry.setMode(SchemaSettings.REGISTRY, SchemaMode.IMPORT);
        registry.ask(new RegisterSchema("first", unsorted, false, 7, 1));
        registry.ask(new AlterSchemaConfig(SchemaSettings.REGISTRY, Optional.empty(), Optional.of(true), false));

        assertEquals(unsorted, registry.ask(imported(unsorted, 7, 1)).schema());
    }

    /** Confluent's Java client prints the fields first, then the oneofs, then the nested messages. */
    @Test
    void aReaderFindsTheVersionOfAProtobufTextThatItHasPrintedAgain() {
        String nested = "message Line {}";
        String oneof = "oneof pay { bool cash = 1; }";
        String map = "map<string, Line> lines = 2;";
        SchemaVersion version = registry.register(ORDERS, protobuf(nested + oneof + map));
        registry.register(ORDERS, protobuf(nested + oneof + map + "string note = 3;"));
        SchemaDefinition printed = protobuf(map + oneof + nested);

        assertEquals(
                version,
                registry.ask(new FindSchemaVersion(ORDERS, printed, false, true))
                        .version());
        refused(ErrorCode.UNKNOWN_SCHEMA, new FindSchemaVersion(ORDERS, protobuf(map + nested), false, true));
        // Line has another position here, so a writer must not get the id.
        refused(ErrorCode.UNKNOWN_SCHEMA, new FindSchemaVersion(ORDERS, printed, false, false));
    }

    private static SchemaDefinition protobuf(String members) {
        return new SchemaDefinition("PROTOBUF", "syntax = \"proto3\"; message Order {" + members + "}");
    }

    @Test
    void theLastIdIsNotFollowedByANegativeOne() {
        registry.setMode(ORDERS, SchemaMode.IMPORT);
        registry.ask(imported(avro("A"), Integer.MAX_VALUE, 1));

        assertTrue(refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, new RegisterSchema("new", avro("B")))
                .contains("run out of schema IDs"));
    }

    private static RegisterSchema imported(SchemaDefinition schema, int id, int version) {
        return new RegisterSchema(ORDERS, schema, false, id, version);
    }

    @Test
    void aReadOnlyModeRefusesChangesButNotRepetitions() {
        SchemaVersion first = registry.register(ORDERS, avro("Order"));
        registry.setMode(SchemaSettings.REGISTRY, SchemaMode.READONLY);

        assertEquals(first, registry.register(ORDERS, avro("Order")));
        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, new RegisterSchema(ORDERS, avro("Order", "a=")));
        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, new DeleteSubject(ORDERS, false));
        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, new DeleteSchemaVersion(ORDERS, 1, false));
        refused(
                ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED,
                new AlterSchemaConfig(ORDERS, Optional.of(CompatibilityLevel.NONE), Optional.empty(), false));

        registry.setMode(ORDERS, SchemaMode.READWRITE);
        assertEquals(2, registry.register(ORDERS, avro("Order", "a=")).version());
        registry.setMode(SchemaSettings.REGISTRY, SchemaMode.READONLY_OVERRIDE);
        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, new RegisterSchema(ORDERS, avro("Order", "b=")));
    }

    @Test
    void idsContinueAfterAGapWhenTheClusterWasRecovered() {
        registry.register("a", avro("A"));
        registry.recoveries = 1;

        assertEquals(1_000_002, registry.register("b", avro("B")).id());
        assertEquals(1_000_003, registry.register("c", avro("C")).id());
    }

    @Test
    void aFullRegistryTakesMoreAfterAPermanentDeletion() {
        registry.register("a", avro("A"));
        registry.capacity = new Capacity(registry.state.stats().bytes(), FairShare.NONE);

        assertTrue(refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, new RegisterSchema("b", avro("B")))
                .contains("registry-max-bytes"));
        refused(
                ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED,
                new AlterSchemaMode("b", Optional.of(SchemaMode.READONLY), false));
        registry.purge("a");
        assertEquals(1, registry.register("b", avro("B")).version());
    }

    @Test
    void aCheckThatRunsOutOfTimeAcceptsNothing() {
        registry.setLevel(ORDERS, CompatibilityLevel.BACKWARD_TRANSITIVE);
        IntStream.range(0, 5).forEach(i -> registry.register(ORDERS, avro("Order", "f" + i + "=")));
        AtomicLong now = new AtomicLong();
        registry.nanoTime = () -> now.addAndGet(Registrar.CHECK_TIME.toNanos() / 3);

        refused(ErrorCode.OVERLOADED, new RegisterSchema(ORDERS, avro("Order")));
        refused(ErrorCode.OVERLOADED, new CheckSchema(ORDERS, avro("Order"), 0, false));
    }

    @Test
    void badInputIsRefusedWithItsReason() {
        refused(ErrorCode.INVALID_SUBJECT, new RegisterSchema("", avro("A")));
        refused(ErrorCode.INVALID_SUBJECT, new RegisterSchema("a\nb", avro("A")));
        refused(ErrorCode.INVALID_SUBJECT, new RegisterSchema("a" + (char) 0xd800, avro("A")));
        refused(ErrorCode.INVALID_SUBJECT, new RegisterSchema("s".repeat(1001), avro("A")));
        refused(ErrorCode.INVALID_REQUEST, imported(avro("A"), -2, 0));
        assertTrue(refused(ErrorCode.INVALID_SCHEMA, new RegisterSchema(ORDERS, new SchemaDefinition("XML", "<a/>")))
                .contains("AVRO"));
        assertTrue(refused(
                        ErrorCode.INVALID_SCHEMA,
                        new RegisterSchema(ORDERS, new SchemaDefinition("AVRO", "{\n  nothing")))
                .contains("line 2"));
    }

    @Test
    void pagesListEveryVersionOnce() {
        registry.takesSnapshots = false;
        List<String> names =
                IntStream.range(0, 2100).mapToObj(i -> "s%04d".formatted(i)).toList();
        names.forEach(name -> registry.register(name, new SchemaDefinition("AVRO", "\"int\"")));
        registry.register("s1999", new SchemaDefinition("AVRO", "\"long\""));
        registry.register("t", avro("Outside"));

        ListSubjects.Result first = registry.ask(new ListSubjects("s", false, ""));
        ListSubjects.Result second =
                registry.ask(new ListSubjects("s", false, first.next().orElseThrow()));
        assertEquals(
                names,
                Stream.of(first, second)
                        .flatMap(page -> page.subjects().stream())
                        .map(ListSubjects.Subject::name)
                        .toList());
        assertEquals(Optional.empty(), second.next());

        ListSchemas.Result texts = registry.ask(new ListSchemas("s", false, false, Optional.empty()));
        ListSchemas.Result rest = registry.ask(new ListSchemas("s", false, false, texts.next()));
        assertEquals(
                new ListSchemas.Position("s1999", 2), rest.entries().getFirst().position());
        assertEquals(2101, texts.entries().size() + rest.entries().size());
    }

    private String refused(ErrorCode code, Request<?> request) {
        RequestException refusal = assertThrows(RequestException.class, () -> registry.ask(request));
        assertEquals(code, refusal.code(), refusal.getMessage());
        return refusal.failure().message();
    }

    @Test
    void aTeamThatFillsTheRegistryLeavesRoomForAnotherTeam() {
        IntStream.range(0, 30).forEach(i -> registry.register("shop." + i, avro("A" + i)));
        registry.capacity = new Capacity(registry.state.stats().bytes() * 16 / 15, TwoTeams.share());
        registry.state.restore(registry.state.image());
        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, new RegisterSchema("shop.b", avro("B")));
        assertEquals(1, registry.register("bank.b", avro("B")).version());
    }

    @Test
    void aSchemaOfTwoTeamsCountsOnceAndStaysWithTheTeamThatKeepsIt() {
        Teams teams = TwoTeams.share().teams();
        registry.register("shop.a", avro("A"));
        registry.register("bank.a", avro("A"));
        assertEquals(
                registry.state.stats().bytes(),
                registry.state.use().byTeam(teams).values().stream().reduce(0L, Long::sum));
        registry.purge("bank.a");
        assertEquals(
                registry.state.stats().bytes(),
                registry.state.use().byTeam(teams).get(teams.of("shop.a")));
    }
}
