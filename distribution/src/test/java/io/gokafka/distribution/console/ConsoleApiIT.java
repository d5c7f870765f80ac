package io.gokafka.distribution.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.gokafka.api.security.ClientSecurity;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.KafkaCluster;
import io.gokafka.distribution.fixture.Reading;
import io.gokafka.distribution.fixture.SecureCluster;
import io.gokafka.distribution.fixture.Web;
import io.gokafka.tck.consensus.Await;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The console's JSON API. */
@ExtendWith({KafkaCluster.class, SecureCluster.Shared.class})
@Execution(ExecutionMode.CONCURRENT)
@Tag("ci")
public class ConsoleApiIT {
    private final Kafka kafka;
    private final Web web;

    ConsoleApiIT(Kafka kafka) {
        this.kafka = kafka;
        web = new Web(kafka.cluster().node(1));
    }

    @Test
    void pagesOfAWholeTopicHaveEachRecordOnceInTheOrderOfTime() throws Exception {
        String topic = kafka.topic(3);
        long now = System.currentTimeMillis();
        Random random = new Random(1);
        try (var producer = kafka.producer("compression.type", "zstd", "transactional.id", topic)) {
            producer.initTransactions();
            for (boolean commits : List.of(false, true)) {
                producer.beginTransaction();
                IntStream.range(0, 100)
                        .mapToObj(i -> producer.send(new ProducerRecord<>(
                                topic, random.nextInt(3), now + i, "k", commits ? "" + i : "aborted")))
                        .toList()
                        .forEach(Kafka::get);
                if (commits) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
        Await.until(
                "the commit is seen",
                Kafka.TIMEOUT,
                () -> read(topic, "committed=true").size() == 100);
        assertEquals(
                IntStream.range(0, 100).mapToObj(Integer::toString).toList(), read(topic, "committed=true&limit=7"));
        assertEquals(
                read(topic, "committed=true").reversed(), read(topic, "committed=true&limit=7&direction=backward"));
        assertEquals(List.of("90", "99"), read(topic, "regex=true&in=value&search=" + Web.encoded("^9[09]$")));
        assertEquals(100, read(topic, "search=ABORT").size());
        assertEquals("99", read(topic, "from=newest&limit=5").getLast());
    }

    private List<Object> read(String topic, String query) throws Exception {
        List<Object> values = new ArrayList<>();
        Map<String, Object> step = Map.of("cursor", "", "left", 1L);
        while (JSONObjectUtils.getLong(step, "left") > 0) {
            step = web.json("GET", "topics/" + topic + "/records?" + query + "&cursor=" + step.get("cursor"), "");
            for (Map<String, Object> record : JSONObjectUtils.getJSONObjectArray(step, "records")) {
                values.add(JSONObjectUtils.getJSONObject(record, "value").get("text"));
            }
        }
        return values;
    }

    @Test
    void mistakesAreToldWithWhatToDoAndChangeNothing() throws Exception {
        String name = kafka.topic(1);
        String topic = "topics/" + name;
        refused(404, "docs/reference/http-api.md", web.api("GET", "nothing", ""));
        refused(405, "GET, POST", web.api("PUT", "topics", ""));
        refused(404, "does not exist", web.api("GET", "topics/absent/records", ""));
        refused(400, "the valid range is 0 to 0", web.api("GET", topic + "/records?from=7", ""));
        refused(400, "a time such as", web.api("GET", topic + "/records?from=-1", ""));
        refused(400, "cursor", web.api("GET", topic + "/records?cursor=9:0", ""));
        for (String pattern : List.of("(", "(a*){900}", "(((a{1000}){1000}){1000}){1000}")) {
            refused(
                    400,
                    "regular expression",
                    web.api("GET", topic + "/records?regex=true&search=" + Web.encoded(pattern), ""));
        }
        refused(413, "2 MiB", web.api("POST", topic + "/records", "{'value':'" + "x".repeat(5 << 20) + "'}"));
        refused(400, "not a JSON object", web.api("POST", "topics", "{'a':["));
        refused(400, "32 levels", web.api("POST", "topics", "{'a':" + "[".repeat(100_000)));
        refused(400, "replicationFactor", web.api("POST", "topics", "{'name':'x','replicas':1}"));
        refused(400, "retention.ms", web.api("PATCH", topic, "{'partitions':2,'settings':{'retention.ms':'soon'}}"));
        assertEquals(1L, web.json("GET", topic, "").get("partitions"));
        assertEquals(List.of(), Reading.all(kafka, name, 0));
    }

    @Test
    void otherSitesAndProxiesAreKeptOut() throws Exception {
        String topic = "/api/v1/topics/" + kafka.topic(1);
        refused(403, "Gokafka-Console", web.send("DELETE", topic, "", "Origin", "http://example.org"));
        refused(403, "cross-site requests", web.send("GET", topic, "", "Sec-Fetch-Site", "cross-site"));
        refused(403, "console-records", web.send("GET", topic + "/records", "", "Gokafka-Console", "1"));
        for (String path : List.of(topic, "/metrics", "/cluster", "/")) {
            try (Socket socket = new Socket("127.0.0.1", web.node().ports()[2])) {
                socket.getOutputStream()
                        .write(("GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1.example.org\r\nConnection: close\r\n\r\n")
                                .getBytes(UTF_8));
                // The console's files tell nothing of the cluster, and load balancers ask for them.
                assertTrue(new String(socket.getInputStream().readAllBytes(), UTF_8)
                        .startsWith(path.equals("/") ? "HTTP/1.1 200" : "HTTP/1.1 403"));
            }
        }
    }

    @Test
    void userWithoutRightsSeesNothing(SecureCluster cluster) throws Exception {
        String topic = cluster.admin().topic(1);
        try (Admin admin = cluster.admin().admin()) {
            Kafka.get(admin.alterConsumerGroupOffsets(
                            topic, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0)))
                    .all());
        }
        BrokerNode node = cluster.brokers.node(2);
        ClientSecurity owner = cluster.trust().withPassword(cluster.user(topic), SecureCluster.PASSWORD);
        ClientSecurity other = cluster.trust().withPassword(cluster.user(), SecureCluster.PASSWORD);
        for (String list : List.of("/api/v1/topics", "/api/v1/groups")) {
            Await.until(
                    list,
                    Kafka.TIMEOUT,
                    () -> cluster.https(node, list, owner).body().contains(topic));
            assertEquals(
                    "{\"total\":0,\"offset\":0,\"items\":[]}\n",
                    cluster.https(node, list, other).body());
        }
        for (String path :
                "topics/* topics/*/partitions topics/*/settings topics/*/records groups/* groups/*/members groups/*/offsets groups/*/reset?to=end"
                        .split(" ")) {
            assertEquals(
                    200,
                    cluster.https(node, "/api/v1/" + path.replace("*", topic), owner)
                            .statusCode(),
                    path);
            refused(403, "is not authorized for", cluster.https(node, "/api/v1/" + path.replace("*", topic), other));
        }
        for (String path :
                "/metrics /api/v1/overview /api/v1/moves /api/v1/brokers/node1/replicas /api/v1/users /api/v1/acls /api/v1/quotas"
                        .split(" ")) {
            refused(403, "on the cluster", cluster.https(node, path, owner));
            assertEquals(401, node.status(path));
        }
        String token = cluster.token("admin", Duration.ofHours(1));
        try (var producer = cluster.admin().producer("transactional.id", topic)) {
            producer.initTransactions();
        }
        Await.until(
                "the producer is listed",
                Kafka.TIMEOUT,
                () -> cluster.https(
                                node,
                                "/api/v1/transactions?search=" + topic,
                                cluster.trust().withToken(() -> token))
                        .body()
                        .contains(topic));
        assertTrue(cluster.https(node, "/api/v1/transactions", other).body().startsWith("{\"total\":0,"));
        for (String path : List.of("transactions/", "schemas/")) {
            refused(403, "is not authorized for", cluster.https(node, "/api/v1/" + path + topic, other));
        }
        assertTrue(cluster.https(node, "/metrics", cluster.trust().withToken(() -> token))
                .body()
                .contains("\ngokafka_certificate_expiry_timestamp_seconds "));
    }

    @Test
    void observerOfTheClusterSeesAllButWhatIsDeniedAndChangesAreAudited(SecureCluster cluster) throws Exception {
        String shown = Kafka.name("shown");
        String secret = Kafka.name("secret");
        String owner = cluster.user(shown, secret);
        String watcher = cluster.user();
        BrokerNode node = cluster.brokers.node(0);
        try (HttpClient client =
                HttpClient.newBuilder().sslContext(cluster.trust().tls()).build()) {
            Caller asOwner = new Caller(client, node, basic(cluster, owner));
            for (String name : List.of(shown, secret)) {
                asOwner.change("POST", "topics", "{'name':'" + name + "','partitions':1}");
                String offsets = "{'offsets':[{'topic':'" + name + "','partition':0,'offset':0}]}";
                Await.until(
                        "the offset is set",
                        Kafka.TIMEOUT,
                        () -> asOwner.send("PUT", "/api/v1/groups/" + name + "/offsets", offsets)
                                        .statusCode()
                                == 200);
            }
            Await.until(
                    "the record is written",
                    Kafka.TIMEOUT,
                    () -> asOwner.send("POST", "/api/v1/topics/" + secret + "/records", "{'value':'x'}")
                                    .statusCode()
                            == 200);
            asOwner.change("PATCH", "topics/" + secret, "{'partitions':2,'settings':{'retention.ms':'3600000'}}");
            for (String request :
                    List.of("CreateTopic", "CommitOffsets", "Produce", "AlterTopicConfig", "CreatePartitions")) {
                cluster.awaitLine("allowed", owner, "http", request, secret);
            }
            Caller asAdmin = new Caller(client, node, "Bearer " + cluster.token("admin", Duration.ofHours(1)));
            String rule = "{'user':'" + watcher + "',";
            asAdmin.change("POST", "acls", rule + "'operation':'describe','resource':'cluster'}");
            for (String type : List.of("topic", "group")) {
                asAdmin.change(
                        "POST",
                        "acls",
                        rule + "'deny':true,'operation':'all','resource':'" + type + "','name':'" + secret + "'}");
            }
            Caller asWatcher = new Caller(client, node, basic(cluster, watcher));
            for (String path :
                    List.of("/metrics?cluster=true&partitions=true", "/api/v1/brokers/node1/replicas?limit=1000")) {
                String last = path.startsWith("/metrics") ? "consumergroup=\"" + secret : secret;
                Await.until(
                        path,
                        Kafka.TIMEOUT,
                        () -> asAdmin.send("GET", path, "").body().contains(last));
                String page = asWatcher.send("GET", path, "").body();
                assertTrue(page.contains(shown) && !page.contains(secret), page);
            }
        }
    }

    @Test
    void consoleTokenEndsWithItsPassword(SecureCluster cluster) throws Exception {
        String user = cluster.user();
        BrokerNode node = cluster.brokers.node(0);
        try (HttpClient client =
                HttpClient.newBuilder().sslContext(cluster.trust().tls()).build()) {
            String answer = new Caller(client, node, basic(cluster, user)).change("POST", "session", "");
            Caller browser =
                    new Caller(client, node, JSONObjectUtils.getString(JSONObjectUtils.parse(answer), "authorization"));
            assertEquals(200, browser.send("GET", "/api/v1/topics", "").statusCode());

            new Caller(client, node, "Bearer " + cluster.token("admin", Duration.ofHours(1)))
                    .change("PATCH", "users/" + user, "{'password':'another one'}");

            Await.until(
                    "the token ends",
                    Kafka.TIMEOUT,
                    () -> browser.send("GET", "/api/v1/topics", "").statusCode() == 401);
        }
    }

    @Test
    @Tag("long")
    void scheduleTopicOfAUsersFileShowsNoDriftAndOthersNeitherListNorCancel(SecureCluster cluster) throws Exception {
        String mails = Kafka.name("mails");
        String later = mails + ".later";
        String owner = cluster.user(mails);
        String watcher = cluster.user();
        String login = Files.writeString(
                        cluster.folder.resolve(owner + ".properties"),
                        "security.protocol=SASL_SSL\nssl.truststore.location=" + cluster.folder.resolve("ca.pem")
                                + "\nsasl.username=" + owner + "\nsasl.password=" + SecureCluster.PASSWORD)
                .toString();
        String file = Files.writeString(
                        cluster.directory.resolve(mails + ".yaml"),
                        "topics: {%s: {config: {cleanup.policy: compact, schedule.target: %s}}, %s: {}}"
                                .formatted(later, mails, mails))
                .toString();
        cluster.gokafka("apply", file, "--command-config", login);
        cluster.gokafka("acls", "allow", watcher, "--topic", later, "--operation", "describe");
        cluster.gokafka("apply", file, "--prune", "--check", "--command-config", login);
        cluster.gokafka("produce", later, "--key", "a", "remind", "--deliver-in", "1d", "--command-config", login);

        try (HttpClient client =
                HttpClient.newBuilder().sslContext(cluster.trust().tls()).build()) {
            String path = "topics/" + later + "/schedules";
            for (BrokerNode node : cluster.brokers.nodes()) {
                Caller asWatcher = new Caller(client, node, basic(cluster, watcher));
                refused(403, "read", asWatcher.send("GET", "/api/v1/" + path, ""));
                refused(403, "write", asWatcher.send("POST", "/api/v1/" + path + "/cancel", "{'key':'a'}"));
            }
            Caller asOwner = new Caller(client, cluster.brokers.node(0), basic(cluster, owner));
            assertTrue(asOwner.change("POST", path + "/cancel", "{'key':'a'}").contains("cancelled"));
        }
    }

    private static String basic(SecureCluster cluster, String user) {
        return cluster.trust()
                .withPassword(user, SecureCluster.PASSWORD)
                .authorization()
                .orElseThrow()
                .get();
    }

    /** Requests with one login. Single quotes in a body stand for double ones. */
    private record Caller(HttpClient client, BrokerNode node, String authorization) {
        HttpResponse<String> send(String method, String path, String body) throws Exception {
            return client.send(
                    HttpRequest.newBuilder(URI.create("https://" + node.http() + path))
                            .headers("Authorization", authorization, "Gokafka-Console", "1")
                            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }

        String change(String method, String path, String body) throws Exception {
            HttpResponse<String> answer = send(method, "/api/v1/" + path, body);
            assertEquals(200, answer.statusCode(), answer::body);
            return answer.body();
        }
    }

    public static void refused(int status, String words, HttpResponse<String> answer) {
        assertEquals(status, answer.statusCode(), answer::body);
        assertTrue(answer.body().contains(words), answer::body);
    }
}
