package io.gokafka.distribution.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Each released HTTP route is still served. The requests name nothing that exists, so they change nothing. */
@ExtendWith(KafkaCluster.class)
@Execution(ExecutionMode.CONCURRENT)
class ReleasedRoutesIT {
    private final Web web;

    ReleasedRoutesIT(Kafka kafka) {
        web = new Web(kafka.cluster().node(1));
    }

    @Test
    void routesStay() throws Exception {
        List<String> gone = new ArrayList<>();
        for (String route : Files.readAllLines(Path.of("src/test/resources/released/routes.txt"))) {
            if (isUnknown(route)) {
                gone.add(route);
            }
        }
        assertEquals(List.of(), gone, "these were released, and programs may use them; add beside them instead");
    }

    @Test
    void routeThatIsGoneIsNoticed() throws Exception {
        for (String route : List.of("GET /nothing", "GET /api/v1/nothing", "PUT /api/v1/topics", "POST /cluster")) {
            assertTrue(isUnknown(route), route);
        }
    }

    /** A served route answers 404 too, when the topic or group is missing. Only the words differ. */
    private boolean isUnknown(String route) throws Exception {
        String[] words = route.replace("*", "no-such-name").split(" ");
        HttpResponse<String> answer = web.send(words[0], words[1], "", "Gokafka-Console", "1");
        return answer.statusCode() == 405
                || answer.body().contains("no such path")
                || (answer.statusCode() == 404 && !words[1].startsWith("/api/"));
    }
}
