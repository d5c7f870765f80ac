package io.gokafka.broker.feature.schema;

import static io.gokafka.broker.feature.schema.MemoryRegistry.avro;
import static io.gokafka.broker.feature.schema.MemoryRegistry.using;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.broker.feature.schema.decision.Capacity;
import io.gokafka.broker.limit.FairShare;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

final class GuidsAndMetadataTest {
    private static final UUID GIVEN = new UUID(1, 2);
    private static final SchemaDefinition ORDER = avro("Order", "a");
    private static final SchemaMetadata OWNER = SchemaMetadata.of(Map.of("owner", "ann"));

    private final MemoryRegistry registry = new MemoryRegistry();

    private SchemaVersion copy(String subject, SchemaDefinition schema, int id, UUID guid) {
        registry.setMode(subject, SchemaMode.IMPORT);
        return registry.ask(new RegisterSchema(subject, schema, false, id, 1, Optional.of(guid)))
                .version();
    }

    private DescribeSchema.Result byGuid(UUID guid) {
        return registry.ask(new DescribeSchema(SchemaKey.of(guid), DescribeSchema.Detail.CONFIRMED_VERSIONS));
    }

    private SchemaMetadata metadataOf(SchemaVersion version) {
        return registry.ask(new DescribeSchema(version.id())).schema().metadata();
    }

    private static void refused(ErrorCode code, Executable request) {
        assertEquals(code, assertThrows(RequestException.class, request).code());
    }

    @Test
    void aSchemaWithoutMetadataHasADerivedGuidThatIsNotStored() {
        SchemaVersion version = registry.register("s", ORDER);

        assertEquals(Optional.of(ORDER.derivedGuid(List.of())), version.guid());
        assertEquals(List.of(version), byGuid(version.guid().orElseThrow()).versions());
        registry.register("gone", avro("Gone"));
        registry.purge("gone");
        assertFalse(new String(registry.state.image(), StandardCharsets.ISO_8859_1).contains("guid"));
    }

    @Test
    void anImportedGuidNeverMeansAnotherSchema() {
        SchemaVersion version = copy("s", ORDER.withMetadata(OWNER), 7, GIVEN);
        assertEquals(Optional.of(GIVEN), version.guid());
        assertEquals(version, copy("s", ORDER.withMetadata(OWNER), 7, GIVEN));
        assertEquals(ORDER.withMetadata(OWNER), byGuid(GIVEN).schema());

        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, () -> copy("t", avro("Other"), 8, GIVEN));
        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, () -> copy("t", ORDER, 8, GIVEN));
        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, () -> copy("s", ORDER.withMetadata(OWNER), 7, new UUID(3, 4)));
        registry.purge("s");
        refused(ErrorCode.UNKNOWN_SCHEMA, () -> byGuid(GIVEN));
        refused(ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED, () -> copy("t", avro("Other"), 8, GIVEN));
        assertEquals(version, copy("s", ORDER.withMetadata(OWNER), 7, GIVEN));
    }

    @Test
    void aGuidWithSeveralIdsHasTheVersionsOfAll() {
        List<SchemaVersion> versions = List.of(copy("s", ORDER, 7, GIVEN), copy("t", ORDER, 8, GIVEN));
        assertEquals(versions, byGuid(GIVEN).versions());
    }

    @Test
    void aSecondImportAddsWhatTheFirstHasLeftOutAndBothGuidsStayValid() {
        SchemaVersion bare = registry.register("s", ORDER);
        refused(
                ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED,
                () -> registry.ask(new RegisterSchema("s", ORDER, false, bare.id(), 1, Optional.of(GIVEN))));

        SchemaVersion whole = copy("s", ORDER.withMetadata(OWNER), bare.id(), GIVEN);

        assertEquals(List.of(whole), byGuid(GIVEN).versions());
        assertEquals(byGuid(GIVEN), byGuid(bare.guid().orElseThrow()));
        assertEquals(OWNER, metadataOf(whole));
        assertEquals(bare.id(), registry.register("t", ORDER).id());
    }

    @Test
    void aReferenceThatComesBackWithAnotherSchemaGivesAnotherGuid() {
        registry.register("Part", avro("Part", "a"));
        SchemaVersion before = registry.register("s", using("Order", "Part", 1));
        registry.purge("s");
        registry.purge("Part");
        registry.register("Part", avro("Part", "b"));

        assertNotEquals(
                before.guid(), registry.register("s", using("Order", "Part", 1)).guid());
    }

    @Test
    void otherMetadataMakesAnotherVersionAndASerializerWithoutMetadataFindsItsSchema() {
        SchemaVersion first = registry.register("s", ORDER.withMetadata(OWNER));
        assertEquals(first, registry.register("s", ORDER));

        SchemaVersion second = registry.register("s", ORDER.withMetadata(SchemaMetadata.of(Map.of("owner", "bob"))));

        assertNotEquals(first.id(), second.id());
        assertNotEquals(first.guid(), second.guid());
        assertEquals(first, registry.register("s", ORDER.withMetadata(OWNER)));
        assertEquals(
                first.id(), registry.register("t", ORDER.withMetadata(OWNER)).id());
    }

    @Test
    void aVersionWithoutMetadataGetsThatOfTheLatestVersion() {
        SchemaVersion first = registry.register(
                "s", ORDER.withMetadata(SchemaMetadata.of(Map.of("owner", "ann", "confluent:version", "1"))));

        assertEquals(
                Map.of("owner", "ann", "confluent:version", "2"),
                metadataOf(registry.register("s", avro("Order", "a", "b="))).properties());
        assertEquals(first, registry.register("s", ORDER.withMetadata(OWNER)));
    }

    @Test
    void metadataIsBoundedAndCountsAgainstTheRegistrysSize() {
        refused(
                ErrorCode.INVALID_SCHEMA,
                () -> registry.register("s", ORDER.withMetadata(SchemaMetadata.of(Map.of("a", "x".repeat(1 << 20))))));
        registry.capacity = new Capacity(2000, FairShare.NONE);
        refused(
                ErrorCode.SCHEMA_CHANGE_NOT_PERMITTED,
                () -> registry.register("s", ORDER.withMetadata(SchemaMetadata.of(Map.of("a", "x".repeat(2000))))));
    }
}
