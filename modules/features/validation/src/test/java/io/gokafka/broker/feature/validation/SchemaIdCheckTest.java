package io.gokafka.broker.feature.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.Compression;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.api.schema.WireFormat;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.feature.contract.SchemaDirectory;
import io.gokafka.broker.feature.validation.SchemaRequirements.Requirement;
import io.gokafka.broker.feature.validation.SchemaRequirements.Strategy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class SchemaIdCheckTest {
    private static final Requirement OFF = new Requirement(false, Strategy.TOPIC_NAME);
    private static final SchemaDefinition ORDER = new SchemaDefinition(
            "AVRO", "{\"type\":\"record\",\"name\":\"Order\",\"namespace\":\"shop\",\"fields\":[]}");
    private static final byte[] TOMBSTONE = "no value".getBytes(UTF_8);
    private static final byte[] TEXT = "plain text".getBytes(UTF_8);

    private final Map<Integer, DescribeSchema.Result> local = new HashMap<>();
    private final Map<Integer, DescribeSchema.Result> ofLeader = new HashMap<>();
    private final Map<Integer, DescribeSchema.Result> toldLongAgo = new HashMap<>();
    private boolean hasLeader = true;
    private SchemaRequirements demands = values(Strategy.TOPIC_NAME);

    private final SchemaDirectory registry = new SchemaDirectory() {
        @Override
        public Optional<DescribeSchema.Result> known(SchemaKey key) {
            return Optional.ofNullable(local.get(id(key)));
        }

        @Override
        public Optional<DescribeSchema.Result> find(SchemaKey key) {
            return known(key)
                    .or(() -> Optional.ofNullable(toldLongAgo.get(id(key))).filter(_ -> !hasLeader))
                    .or(() -> confirm(key));
        }

        @Override
        public Optional<DescribeSchema.Result> confirm(SchemaKey key) {
            if (!hasLeader) {
                throw new RequestException(ErrorCode.NO_LEADER, "no leader");
            }
            return Optional.ofNullable(ofLeader.get(id(key)));
        }
    };
    private final SchemaIdCheck check = new SchemaIdCheck(registry, new RecordNames(SchemaFormats.onClassPath()));

    @Test
    void knownIdsAndTombstonesNeedNoLeaderButAnUnknownIdIsRetried() {
        local.put(1, schema(1, ORDER, "orders-value", false));
        hasLeader = false;
        check(batch(framed(1), TOMBSTONE));
        Failure failure = refusal(batch(framed(1), framed(2)));
        assertEquals(ErrorCode.OVERLOADED, failure.code());
        assertEquals(List.of(), failure.records());
    }

    @Test
    void aBrokerWithoutAReplicaAcceptsItsIdsThroughALongOutage() {
        toldLongAgo.put(1, schema(1, ORDER, "orders-value", false));
        toldLongAgo.put(2, schema(2, ORDER, "shop.Order", false));
        hasLeader = false;
        check(batch(framed(1)));
        assertEquals(ErrorCode.OVERLOADED, refusal(batch(framed(2))).code(), "an old answer refuses nothing");
        demands = values(Strategy.RECORD_NAME);
        check(batch(framed(2)));
    }

    @Test
    void theLeaderDecidesWhatThisBrokerWouldRefuse() {
        local.put(1, schema(1, ORDER, "other-value", false));
        ofLeader.put(1, schema(1, ORDER, "orders-value", false));
        check(batch(framed(1)));
    }

    @Test
    void recordsWithoutAnIdAreNamedAlsoInACompressedBatch() {
        hasLeader = false;
        RecordBatch batch = batch(framed(1), TEXT, TOMBSTONE, new byte[0]);
        assertRefused(
                TestBatches.compressed(batch, Compression.GZIP), "the value of records 1, 3 in a batch of 4", 1, 3);
    }

    @Test
    void anIdMustBeALiveVersionOfTheTopicsSubject() {
        ofLeader.put(1, schema(1, ORDER, "orders-value", false));
        ofLeader.put(2, schema(2, ORDER, "orders-key", false));
        ofLeader.put(3, schema(3, ORDER, "orders-value", true));
        assertRefused(batch(framed(1), framed(2)), "schema ID 2 is not registered under subject 'orders-value'", 1);
        assertRefused(batch(framed(3), framed(1)), "schema ID 3 is not registered", 0);
        assertRefused(batch(framed(4)), "has no schema ID 4", 0);
    }

    @Test
    void keysAreCheckedOnTheirOwn() {
        demands = new SchemaRequirements(new Requirement(true, Strategy.TOPIC_NAME), OFF);
        local.put(2, schema(2, ORDER, "orders-key", false));
        check(RecordBatchBuilder.single(0, framed(2), TEXT, List.of()));
        check(RecordBatchBuilder.single(0, null, TEXT, List.of()));
        assertRefused(RecordBatchBuilder.single(0, TEXT, framed(2), List.of()), "confluent.key.schema.validation", 0);
    }

    @Test
    void recordNamesAreAvrosFullNameAndJsonSchemasTitle() {
        ofLeader.put(1, schema(1, ORDER, "shop.Order", false));
        ofLeader.put(2, schema(2, new SchemaDefinition("JSON", "{\"title\":\"Refund\"}"), "orders-Refund", false));
        ofLeader.put(3, schema(3, new SchemaDefinition("AVRO", "\"string\""), "string", false));
        demands = values(Strategy.RECORD_NAME);
        check(batch(framed(1)));
        assertRefused(batch(framed(2)), "subject 'Refund'", 0);
        assertRefused(batch(framed(3)), "has none for this record", 0);
        demands = values(Strategy.TOPIC_RECORD_NAME);
        check(batch(framed(2)));
        assertRefused(batch(framed(1)), "subject 'orders-shop.Order'", 0);
    }

    @Test
    void aProtobufRecordIsNamedByItsMessage() {
        String text =
                "syntax = \"proto2\"; package shop; message A {} message B { message C { required int32 n = 1; } }";
        ofLeader.put(1, schema(1, new SchemaDefinition("PROTOBUF", text), "shop.B.C", false));
        demands = values(Strategy.RECORD_NAME);
        byte[] nested = WireFormat.frame(1, new byte[] {4, 2, 0, 8, 1});
        check(batch(nested));
        assertRefused(batch(nested, WireFormat.frame(1, new byte[] {0})), "subject 'shop.A'", 1);
        assertRefused(batch(WireFormat.frame(1, new byte[] {2, 18})), "has none for this record", 0);
        assertRefused(batch(framed(1)), "has none for this record", 0);
    }

    @Test
    void aBatchCannotAskTheRegistryWithoutEnd() {
        byte[][] values = new byte[UsedSchemas.MAX_SCHEMAS + 1][];
        Arrays.setAll(values, i -> framed(i + 1));
        assertRefused(batch(values), "more than 1000 schemas");
    }

    @Test
    void aHeaderMayNameTheSchemaAndTheMessage() {
        SchemaDefinition events = new SchemaDefinition("PROTOBUF", "message Paid {} message Sent {}");
        ofLeader.put(1, schema(1, ORDER, "orders-value", false));
        ofLeader.put(2, schema(2, events, "Sent", false));

        check(withHeader("__value_schema_id", 1));
        assertRefused(withHeader("__key_schema_id", 1), "no header identifies its schema", 0);
        assertRefused(withHeader("__value_schema_id", 2), "is not registered under subject 'orders-value'", 0);
        assertRefused(withHeader("__value_schema_id", 3), "has no schema GUID " + new UUID(0, 3), 0);
        demands = values(Strategy.RECORD_NAME);
        check(withHeader("__value_schema_id", 2, (byte) 2, (byte) 2));
        assertRefused(withHeader("__value_schema_id", 2, (byte) 0), "is not registered under subject 'Paid'", 0);
    }

    /** Here, a schema's GUID is its id. */
    private static int id(SchemaKey key) {
        return key.guid().map(guid -> (int) guid.getLeastSignificantBits()).orElse(key.id());
    }

    private static RecordBatch withHeader(String name, int id, byte... indexes) {
        byte[] guid = ByteBuffer.allocate(17 + indexes.length)
                .put((byte) 1)
                .putLong(0)
                .putLong(id)
                .put(indexes)
                .array();
        RecordBatchBuilder builder = new RecordBatchBuilder(64);
        builder.append(0, TEXT, TEXT, List.of(new Header("trace", null), new Header(name, guid)));
        return builder.build();
    }

    private static SchemaRequirements values(Strategy strategy) {
        return new SchemaRequirements(OFF, new Requirement(true, strategy));
    }

    private static DescribeSchema.Result schema(int id, SchemaDefinition schema, String subject, boolean deleted) {
        return new DescribeSchema.Result(
                id,
                schema,
                List.of(),
                List.of(new SchemaVersion(subject, 1, id, schema.type(), deleted, 0, Optional.empty())),
                Optional.empty());
    }

    private static byte[] framed(int id) {
        return WireFormat.frame(id, new byte[0]);
    }

    private static RecordBatch batch(byte[]... values) {
        RecordBatchBuilder builder = new RecordBatchBuilder(64);
        for (byte[] value : values) {
            builder.append(0, TEXT, Arrays.equals(value, TOMBSTONE) ? null : value, List.of());
        }
        return builder.build();
    }

    private void check(RecordBatch batch) {
        check.check("orders", demands, batch, Duration.ofMinutes(1));
    }

    private Failure refusal(RecordBatch batch) {
        return assertThrows(RequestException.class, () -> check(batch)).failure();
    }

    private void assertRefused(RecordBatch batch, String words, Integer... records) {
        Failure failure = refusal(batch);
        assertEquals(ErrorCode.INVALID_RECORD, failure.code());
        assertTrue(failure.message().contains(words), failure.message());
        assertEquals(List.of(records), failure.records());
    }
}
