package io.gokafka.broker.feature.rest;

import static io.gokafka.broker.feature.rest.ProduceClient.error;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.schema.WireFormat;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.broker.lifecycle.HttpReply;
import io.gokafka.broker.lifecycle.WholeBrokers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Producing over HTTP to one broker. */
final class ProduceTest {
    private static final String ONE = "{'records': [{'value': 'a'}]}";
    private static final AtomicInteger TOPICS = new AtomicInteger();

    @SuppressWarnings("NullAway.Init") // set before the tests
    private static WholeBrokers broker;

    @BeforeAll
    static void start(@TempDir Path folder) {
        broker = new WholeBrokers(folder).startCluster(1, ProduceClient.SETTINGS);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static ProduceClient topic(int partitions, Map<String, String> settings) {
        return topic(broker, "topic-" + TOPICS.incrementAndGet(), partitions, settings);
    }

    private static ProduceClient topic(WholeBrokers on, String name, int partitions, Map<String, String> settings) {
        on.retry(new CreateTopic(name, partitions, 1, settings, false));
        return new ProduceClient(on, name);
    }

    private static void assertStored(String records, HttpReply reply) {
        assertEquals(200, reply.status(), reply.body());
        assertEquals(JsonParser.parseString("{'records': " + records + "}"), JsonParser.parseString(reply.body()));
    }

    @Test
    void storesTextBytesHeadersAndTombstones() {
        ProduceClient client = topic(1, Map.of());
        assertStored(
                "[{partition: 0, offset: 0}, {partition: 0, offset: 1}, {partition: 0, offset: 2}]", client.post("""
                {'records': [
                  {'key': 'k', 'value': 'grüß 😀', 'headers': [{'name': 'a', 'value': '1'}, {'name': 'a', 'valueBase64': '/w=='}, {'name': 'b'}]},
                  {'keyBase64': 'AAE=', 'valueBase64': ''},
                  {'key': 'k', 'value': null, 'tombstone': true}]}"""));
        List<Record> records = client.records();
        assertArrayEquals("grüß 😀".getBytes(UTF_8), records.get(0).value());
        assertArrayEquals(new byte[] {-1}, records.get(0).headers().get(1).value());
        assertNull(records.get(0).headers().get(2).value());
        assertArrayEquals(new byte[] {0, 1}, records.get(1).key());
        assertArrayEquals(new byte[0], records.get(1).value());
        assertNull(records.get(2).value());
    }

    @Test
    void jsonKeepsItsDigitsAndItsOrder() {
        ProduceClient client = topic(1, Map.of());
        String value = "{'z':12345678901234567890.10,'a':[1e400,null,'<é>'],'n':null}";
        assertEquals(
                200,
                client.post("{'valueFormat': 'json', 'records': [{'value': " + value + "}]}")
                        .status());
        assertEquals(value.replace('\'', '"'), client.records().getFirst().valueText());
    }

    /** The hashes of these keys are in Kafka's {@code UtilsTest}: -973932308, -790332482 and 479470107. */
    @Test
    void keysGoWhereKafkasJavaClientSendsThem() {
        assertStored(
                "[{partition: 0, offset: 0}, {partition: 6, offset: 0}, {partition: 7, offset: 0}, {partition: 6, offset: 1}]",
                topic(10, Map.of()).post("""
                {'records': [{'key': '21', 'value': ''}, {'key': 'foobar', 'value': ''}, {'key': 'abc', 'value': ''},
                             {'key': 'abc', 'value': '', 'partition': 6}]}"""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'key': 'k'}                                      | records[1].value' or valueBase64 is required
            {'value': null}                                   | tombstone
            {'value': 'v', 'tombstone': true}                 | cannot be true
            {'value': {'a': 1}}                               | valueFormat
            {'value': 'v', 'valueBase64': 'AA=='}             | cannot be combined
            {'valueBase64': '!'}                              | not valid Base64
            {'value': '\\ud800'}                              | unpaired surrogate
            {'value': 'v', 'partition': -1}                   | records[1].partition
            {'value': 'v', 'partition': 1e999999999}          | records[1].partition
            {'value': 'v', 'headers': [{'value': 'x'}]}       | records[1].headers[0].name
            {'value': 'v', 'valueMessage': 'Order'}           | needs valueSchemaId
            {'valeu': 'v'}                                    | unknown field
            """)
    void aMistakeInOneRecordStoresNone(String record, String message) {
        ProduceClient client = topic(1, Map.of());
        JsonObject error = error(client.post("{'records': [{'value': 'a'}, " + record + "]}"), 400, "INVALID_REQUEST");
        assertTrue(error.get("message").getAsString().contains(message), error::toString);
        assertEquals(List.of(), client.records());
    }

    @Test
    void rejectsUnknownTopicsAndPartitionsAndMalformedKeys() {
        error(new ProduceClient(broker, "missing").post(ONE), 404, "UNKNOWN_TOPIC");
        ProduceClient client = topic(1, Map.of());
        error(client.post("{'records': [{'value': 'a', 'partition': 1}]}"), 404, "UNKNOWN_PARTITION");
        error(client.post("{'records': []}"), 400, "INVALID_REQUEST");
        error(client.post("", ONE), 400, "INVALID_REQUEST");
        error(client.post("k".repeat(256), ONE), 400, "INVALID_REQUEST");
    }

    @Test
    void aKeyBelongsToOneRequestAndOneTopic() {
        ProduceClient client = topic(4, Map.of());
        HttpReply first = client.post("k", ONE);
        assertEquals(first, client.post("k", "{ 'records':[ {'valueBase64': 'YQ=='} ] }"));
        error(client.post("k", "{'records': [{'value': 'b'}]}"), 422, "IDEMPOTENCY_KEY_REUSED");
        assertEquals(1, client.records().size());
        assertEquals(200, client.post("other", ONE).status());
        assertEquals(2, client.records().size());
        assertEquals(
                200,
                topic(4, Map.of()).post("k", "{'records': [{'value': 'b'}]}").status());
    }

    @Test
    void aPartialFailureIsReportedAndARetryCompletesIt() {
        ProduceClient client = topic(2, Map.of("max.message.bytes", "1024"));
        String body =
                "{'records': [{'partition': 0, 'value': 'a'}, {'partition': 1, 'value': '" + "b".repeat(2000) + "'}]}";
        assertEquals(
                JsonParser.parseString("[{partition: 0, offset: 0}, {partition: 1, error: RECORD_TOO_LARGE}]"),
                error(client.post("k", body), 413, "PARTIALLY_STORED").get("records"));
        broker.retry(new AlterTopicConfig(client.topic(), List.of(), true, false));
        assertStored("[{partition: 0, offset: 0}, {partition: 1, offset: 0}]", client.post("k", body));
        assertEquals(2, client.records().size());
    }

    @Test
    void requestsAndResponsesMatchTheOpenApiDescription() throws IOException, InterruptedException {
        String topic = topic(2, Map.of("max.message.bytes", "1024")).topic();
        String route = "/v1/topics/{topic}/records";
        String body = """
                {'keyFormat': 'json', 'records': [
                  {'partition': 0, 'key': [1], 'tombstone': true, 'headers': [{'name': 'a', 'value': 'b'}, {'name': 'c', 'valueBase64': ''}]},
                  {'partition': 1, 'keyBase64': '', 'value': '%s'}]}""";
        try (DescribedClient client = new DescribedClient(broker.address(BrokerInfo.REST))) {
            assertEquals(
                    200,
                    client.post(route, topic, body.formatted("a"), "Idempotency-Key", "k")
                            .status());
            client.post(route, topic, body.formatted("b"), "Idempotency-Key", "k")
                    .assertError(422, "IDEMPOTENCY_KEY_REUSED", "use a new key");
            client.post(route, topic, body.formatted("b".repeat(2000)))
                    .assertError(413, "PARTIALLY_STORED", "only the records that have an error");
        }
    }

    @Test
    void encodesJsonWithASchemaAndPassesValidation() {
        ProduceClient client = topic(1, Map.of("confluent.value.schema.validation", "true"));
        String schema = "{'type': 'record', 'name': 'Order', 'fields': [{'name': 'cents', 'type': 'long'}]}";
        int id = broker.retry(new RegisterSchema(
                        client.topic() + "-value",
                        new SchemaDefinition(SchemaDefinition.AVRO, schema.replace('\'', '"'))))
                .version()
                .id();
        String body = "{'records': [{'valueSchemaId': %d, 'value': {'cents': %s}}]}";
        assertStored("[{partition: 0, offset: 0}]", client.post("k", body.formatted(id, "21")));
        assertArrayEquals(
                WireFormat.frame(id, new byte[] {42}),
                client.records().getFirst().value());
        error(client.post(body.formatted(id, "'many'")), 400, "INVALID_RECORD");
        error(client.post(body.formatted(id + 1, "21")), 404, "UNKNOWN_SCHEMA");
        error(client.post("plain", ONE), 400, "INVALID_RECORD");
    }

    @Test
    void topicsAreCreatedOnFirstUseAndQuotasApply(@TempDir Path folder) {
        try (WholeBrokers own =
                new WholeBrokers(folder).startCluster(1, "rest-addr=127.0.0.1:0", "auto-create-topics=true")) {
            ProduceClient open = topic(own, "open", 2, Map.of());
            assertEquals(200, new ProduceClient(own, "new").post("k", ONE).status());
            own.retry(new AlterQuotas(
                    new QuotaEntity(Optional.of(QuotaEntity.DEFAULT), Optional.empty()),
                    Map.of(QuotaType.PRODUCER_BYTE_RATE, 1024.0),
                    List.of(),
                    false));
            String large = "{'records': [{'partition': 0, 'value': '%1$s'}, {'partition': 1, 'value': '%1$s'}]}"
                    .formatted("x".repeat(100_000));
            assertEquals(200, open.post("first", large).status(), "a request is never throttled halfway");
            error(open.post("second", ONE), 429, "OVERLOADED");
        }
    }
}
