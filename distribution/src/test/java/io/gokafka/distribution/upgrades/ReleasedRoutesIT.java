package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.Timing;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.KafkaCluster;
import io.gokafka.distribution.fixture.Web;
import io.gokafka.distribution.released.ReleasedList;
import io.gokafka.kit.process.Ports;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Each released HTTP route is still served. The requests name nothing that exists, so they change nothing. */
@ExtendWith(KafkaCluster.class)
@Execution(ExecutionMode.CONCURRENT)
@Tag("ci")
class ReleasedRoutesIT {
    private final Web web;

    ReleasedRoutesIT(Kafka kafka) {
        web = new Web(kafka.cluster().node(1));
    }

    @Test
    void routesStay() throws Exception {
        List<String> gone = new ArrayList<>();
        for (String route : ReleasedList.read("routes.txt")) {
            if (isUnknown(route)) {
                gone.add(route);
            }
        }
        assertEquals(List.of(), gone, ReleasedList.REMEDY);
    }

    @Test
    void routeThatIsGoneIsNoticed() throws Exception {
        for (String route : List.of("GET /nothing", "GET /api/v1/nothing", "PUT /api/v1/topics", "POST /cluster")) {
            assertTrue(isUnknown(route), route);
        }
    }

    /** On a broker of its own, because some routes change the whole registry. */
    @Test
    void routesOfTheRegistryAndTheRestApiStay(@TempDir Path folder) throws Exception {
        String registry = Ports.nextAddress();
        String rest = Ports.nextAddress();
        try (TestCluster cluster = new TestCluster(folder, Timing.RELAXED)) {
            cluster.add("registry-addr=" + registry, "rest-addr=" + rest);
            cluster.startAll();
            assertServed("registry-routes.txt", registry, "PUT /subjects", "unknown schema registry endpoint");
            assertServed("rest-routes.txt", rest, "PUT /v1/openapi.json", "UNKNOWN_ROUTE");
        }
    }

    private static void assertServed(String list, String address, String wrongMethod, String unknownRoute)
            throws Exception {
        List<String> neverServed = List.of("GET /nothing", wrongMethod);
        List<String> routes = new ArrayList<>(neverServed);
        routes.addAll(ReleasedList.read(list));
        List<String> unknown = new ArrayList<>();
        try (HttpClient client = HttpClient.newHttpClient()) {
            for (String route : routes) {
                String[] words = route.replace("*", "1").split(" ");
                HttpResponse<String> answer = client.send(
                        HttpRequest.newBuilder(URI.create("http://" + address + words[1]))
                                .method(words[0], HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
                if (answer.statusCode() == 405 || answer.body().contains(unknownRoute)) {
                    unknown.add(route);
                }
            }
        }
        assertEquals(neverServed, unknown, ReleasedList.REMEDY);
    }

    /** A served route answers 404 too, when the topic or group is missing. Only the words differ. */
    private boolean isUnknown(String route) throws Exception {
        String[] words = route.replace("*", "no-such-name").split(" ");
        HttpResponse<String> answer = web.send(words[0], words[1], "", "Gokafka-Console", "1");
        return answer.statusCode() == 405
                || answer.body().contains("unknown API path")
                || (answer.statusCode() == 404 && !words[1].startsWith("/api/"));
    }
}
