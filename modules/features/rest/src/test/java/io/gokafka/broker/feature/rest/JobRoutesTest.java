package io.gokafka.broker.feature.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.schema.WireFormat;
import io.gokafka.broker.feature.rest.DescribedClient.Reply;
import io.gokafka.broker.lifecycle.HttpReply;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The job routes of a real broker. Every exchange is also checked against the OpenAPI description. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JobRoutesTest {
    private static final byte[] BINARY = {(byte) 0xFF, 0, '\n'};

    private WholeBrokers brokers;
    private DescribedClient client;
    private int queues;

    @BeforeAll
    void start(@TempDir Path folder) {
        brokers = new WholeBrokers(folder).startCluster(1, "rest-addr=127.0.0.1:0", "default-replication-factor=1");
        client = new DescribedClient(brokers.address(BrokerInfo.REST));
    }

    @AfterAll
    void stop() {
        client.close();
        brokers.close();
    }

    @Test
    void aJobIsReceivedExtendedAndSettledTwice() throws Exception {
        String queue = queueOf(values(bytes("héllo 😀")));

        JsonObject job =
                client.queue(queue, "receive", "{'lockMs': 60000.0}").jobs().getFirst();

        assertEquals("héllo 😀", job.get("value").getAsString());
        assertEquals(1, job.get("deliveryCount").getAsInt());
        String receipt = job.get("receipt").getAsString();
        assertEquals(
                200,
                client.queue(queue, "extend", "{'receipts': ['" + receipt + "'], 'lockMs': 90000}")
                        .status());
        assertEquals(
                200,
                client.queue(queue, "settle", settlement(receipt, "accept")).status());
        assertEquals(
                200,
                client.queue(queue, "settle", settlement(receipt, "accept")).status());
        assertEquals(List.of(), client.queue(queue, "receive", "{'waitMs': 0}").jobs());
        assertTrue(brokers.page("/metrics").contains("ReceiveJobs"), "requests are metered");
    }

    @Test
    void aStaleReceiptFailsEveryRoute() throws Exception {
        String queue = queueOf(values(bytes("a")));
        String stale = client.queue(queue, "receive", "{'raw': true}").header("Gokafka-Receipt");
        assertEquals(
                1,
                client.queue(queue, "receive", settlement(stale, "return"))
                        .jobs()
                        .size());

        client.queue(queue, "settle", settlement(stale, "accept")).assertError(409, "STALE_RECEIPT", "");
        client.queue(queue, "extend", "{'receipts': ['" + stale + "']}").assertError(409, "STALE_RECEIPT", "");
        client.queue(queue, "receive", settlement(stale, "accept")).assertError(409, "STALE_RECEIPT", "");
        client.queue(queue, "settle", settlement("nonsense", "accept")).assertError(400, "INVALID_REQUEST", "");
    }

    @Test
    void jsonIsPassedOnUnchangedAndAnythingElseArrivesInBase64() throws Exception {
        String exact = "{\"id\": 12345678901234567890123, \"price\": 1.10}";
        List<byte[]> unfit = List.of(
                BINARY,
                bytes(""),
                bytes("1, \"receipt\": \"forged\""),
                bytes("{a: 1}"),
                bytes("\"a\nb\""),
                bytes("\uFEFF1"),
                bytes("TRUE"),
                bytes("[1,]"),
                bytes("[".repeat(100) + "]".repeat(100)));
        RecordBatchBuilder batch = new RecordBatchBuilder(1024);
        unfit.forEach(value -> append(batch, null, value));
        append(append(append(batch, null, bytes(exact)), null, bytes("null")), null, null);

        Reply reply = client.queue(queueOf(batch.build()), "receive", "{'maxJobs': 100, 'valueFormat': 'json'}");

        List<JsonObject> jobs = reply.jobs();
        for (int i = 0; i < unfit.size(); i++) {
            assertFalse(jobs.get(i).has("value"), jobs.get(i)::toString);
            assertTrue(jobs.get(i).has("valueError"));
            assertArrayEquals(unfit.get(i), base64(jobs.get(i).get("valueBase64")));
        }
        assertTrue(reply.text().contains("\"value\":" + exact), reply::text);
        assertFalse(jobs.get(unfit.size() + 1).has("tombstone"));
        assertTrue(jobs.getLast().has("tombstone"));
    }

    @Test
    void keysAndHeadersKeepTheirBytes() throws Exception {
        List<Header> headers = List.of(Header.of("a", "x y"), new Header("a", BINARY), new Header("b&", null));
        RecordBatchBuilder batch = new RecordBatchBuilder(1024);
        batch.append(System.currentTimeMillis(), BINARY, bytes("text"), headers);
        batch.append(System.currentTimeMillis(), BINARY, BINARY, headers);
        String queue = queueOf(append(batch, new byte[100_000], null).build());

        JsonObject job = client.queue(queue, "receive", "{'valueFormat': 'base64'}")
                .jobs()
                .getFirst();
        assertArrayEquals(BINARY, base64(job.get("keyBase64")));
        assertArrayEquals(bytes("text"), base64(job.get("valueBase64")));
        assertEquals(
                "[{'name':'a','value':'x y'},{'name':'a','valueBase64':'/wAK'},{'name':'b&','value':null}]",
                job.get("headers").toString().replace('"', '\''));

        Reply raw = client.queue(queue, "receive", "{'raw': true}");
        assertArrayEquals(BINARY, raw.http().body());
        assertEquals("%FF%00%0A", raw.header("Gokafka-Key"));
        assertEquals("a=x%20y&a=%FF%00%0A&b%26", raw.header("Gokafka-Headers"));

        Reply largeKey = client.queue(queue, "receive", "{'raw': true}");
        assertEquals("key", largeKey.header("Gokafka-Omitted"));
        assertEquals("true", largeKey.header("Gokafka-Tombstone"));
        assertEquals(
                204,
                client.queue(queue, "receive", "{'raw': true, 'waitMs': 0}").status());
    }

    @Test
    void valuesAreDecodedWithTheirSchemasOnRequest() throws Exception {
        String avro = "{'type': 'record', 'name': 'Mail', 'fields': [{'name': 'size', 'type': 'int'}]}";
        int id = brokers.retry(new RegisterSchema("mail", new SchemaDefinition("AVRO", avro.replace('\'', '"'))))
                .version()
                .id();
        byte[] size21 = {42};
        String queue = queueOf(values(
                WireFormat.frame(id, size21),
                WireFormat.frame(id, new byte[0]),
                WireFormat.frame(999, size21),
                size21));

        List<JsonObject> jobs = client.queue(queue, "receive", "{'maxJobs': 9, 'valueFormat': 'schema'}")
                .jobs();

        assertEquals("{\"size\":21}", jobs.getFirst().get("value").toString());
        assertEquals(id, jobs.getFirst().get("valueSchemaId").getAsInt());
        assertEquals(
                3,
                jobs.stream()
                        .filter(job -> job.has("valueError") && job.has("valueBase64"))
                        .count());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    receive | {'wait': 1}                      | unknown field 'wait'; the fields are maxJobs, waitMs
                    receive | {'lockMs': 60}                   | 'lockMs' must be an integer from 1000 to 43200000
                    receive | {'waitMs': '5'}                  | 'waitMs' must be an integer
                    receive | {'maxJobs': 1.5}                 | 'maxJobs' must be an integer
                    receive | {'raw': true, 'maxJobs': 2}      | 'raw' returns the bytes of one job
                    receive | {'valueFormat': 'xml'}           | one of text, json, base64, schema
                    receive | waitMs=5                         | not a JSON object
                    extend  | {}                               | 'receipts' is required
                    extend  | {'receipts': [null]}             | 'receipts[0]' must be a string
                    settle  | {}                               | 'settlements' is required
                    settle  | {'settlements': [{'receipt': 'r'}]} | 'settlements[0].outcome' is required
                    settle  | {'settlements': [{'ack': true}]} | unknown field 'settlements[0].ack'
                    """)
    void mistakesNameTheField(String action, String body, String message) throws Exception {
        client.queue("any", action, body).assertError(400, "INVALID_REQUEST", message);
    }

    @Test
    void unknownQueuesAndRoutesAreErrors() throws Exception {
        client.queue("missing", "receive", "{}").assertError(404, "UNKNOWN_QUEUE", "missing");
        client.get("/v1/queues/q/receive").assertError(405, "WRONG_METHOD", "POST");
        client.get("/").assertError(404, "UNKNOWN_ROUTE", "/v1/openapi.json");
        client.get("/v1/openapi.json?pretty=1").assertError(400, "INVALID_REQUEST", "no query parameters");
    }

    @Test
    void webPagesTakeNoJob() throws Exception {
        String queue = queueOf(values(bytes("secret")));
        String ownOrigin = "http://" + brokers.address(BrokerInfo.REST);

        for (String origin : List.of("https://other.example", "null", ownOrigin)) {
            client.queue(queue, "receive", "{}", "Origin", origin).assertError(403, "BROWSER_DENIED", "web pages");
        }
        client.queue(queue, "receive", "{}", "Sec-Fetch-Site", "same-origin").assertError(403, "BROWSER_DENIED", "");
        for (String type : List.of("text/plain", "text/plain; application/json", "application/x-www-form-urlencoded")) {
            client.queue(queue, "receive", "{}", "Content-Type", type).assertError(415, "UNSUPPORTED_MEDIA_TYPE", "");
        }
        String path = " /v1/queues/" + queue + "/receive";
        assertEquals(
                403, plain("OPTIONS" + path, "Origin: https://other.example").status());
        assertEquals(403, plain("POST" + path, "Host: rebound.example").status());

        assertEquals("1", client.queue(queue, "receive", "{'raw': true}").header("Gokafka-Delivery-Count"));
    }

    @Test
    void theDescriptionListsExactlyTheRoutes() throws Exception {
        JsonObject served = client.get("/v1/openapi.json").json();
        assertEquals(DescribedClient.API, served);
        Set<String> described = new TreeSet<>();
        served.getAsJsonObject("paths")
                .asMap()
                .forEach((path, item) -> item.getAsJsonObject()
                        .keySet()
                        .forEach(method -> described.add(method.toUpperCase(Locale.ROOT) + " " + path)));

        assertEquals(described, new TreeSet<>(listAfter("the routes are ", client.get("/"))));
        assertReferencesResolve(served);
    }

    @ParameterizedTest
    @CsvSource({"receive, Receive", "extend, Extend", "settle, Settle"})
    void theDescriptionListsExactlyTheRequestFields(String action, String schema) throws Exception {
        JsonObject described = DescribedClient.API
                .getAsJsonObject("components")
                .getAsJsonObject("schemas")
                .getAsJsonObject(schema);

        assertEquals(
                described.getAsJsonObject("properties").keySet(),
                Set.copyOf(listAfter("the fields are ", client.queue("any", action, "{'?': 1}"))));
    }

    private static List<String> listAfter(String words, Reply error) {
        String message = error.json().getAsJsonObject("error").get("message").getAsString();
        return List.of(
                message.substring(message.indexOf(words) + words.length()).split(", ", -1));
    }

    private static void assertReferencesResolve(JsonElement element) {
        if (element.isJsonObject()) {
            var _ = DescribedClient.resolve(element.getAsJsonObject());
            element.getAsJsonObject().asMap().values().forEach(JobRoutesTest::assertReferencesResolve);
        } else if (element.isJsonArray()) {
            element.getAsJsonArray().forEach(JobRoutesTest::assertReferencesResolve);
        }
    }

    private HttpReply plain(String call, String header) {
        return HttpReply.of(brokers.address(BrokerInfo.REST), call, "{}", "Content-Type: application/json", header);
    }

    private String queueOf(RecordBatch jobs) {
        String name = "queue" + queues++;
        brokers.retry(new CreateTopic(name, 1, 1, Map.of(), false));
        var topics =
                new AlterTopicConfig.Change("share.queue.topics", AlterTopicConfig.Operation.SET, Optional.of(name));
        brokers.retry(new AlterGroupConfig(name, List.of(topics), false, false));
        brokers.retry(new FindCoordinator(name));
        var start = new AlterShareOffsets(name, Map.of(new TopicPartition(name, 0), 0L));
        Await.until("the queue exists", () -> brokers.retry(start).failures().isEmpty());
        brokers.produce(name, 0, jobs);
        return name;
    }

    private static RecordBatch values(byte[]... values) {
        RecordBatchBuilder batch = new RecordBatchBuilder(1024);
        List.of(values).forEach(value -> append(batch, null, value));
        return batch.build();
    }

    private static RecordBatchBuilder append(RecordBatchBuilder batch, byte @Nullable [] key, byte @Nullable [] value) {
        return batch.append(System.currentTimeMillis(), key, value, List.of());
    }

    private static String settlement(String receipt, String outcome) {
        return "{'settlements': [{'receipt': '" + receipt + "', 'outcome': '" + outcome + "'}]}";
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static byte[] base64(JsonElement text) {
        return Base64.getDecoder().decode(text.getAsString());
    }
}
