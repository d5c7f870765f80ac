package io.gokafka.distribution.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerInfo;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.fixture.Child;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.SecureCluster;
import io.gokafka.distribution.fixture.Tools;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The job routes with {@code security=required}, used with curl. */
@Tag("ci")
@ExtendWith(SecureCluster.Shared.class)
class SecuredJobsIT {
    private static final int CURL_TIMED_OUT = 28;

    @Test
    void workersNeedHttpsALoginAndPermissionsAndOneThatLeavesTakesNoJob(SecureCluster cluster) throws Exception {
        Tools.require("curl", "--version");
        String queue = Kafka.name("mails");
        cluster.gokafka("queues", "create", queue, "--partitions", "3");
        String worker = "--user=" + cluster.user(queue) + ":" + SecureCluster.PASSWORD;
        String stranger = "--user=" + cluster.user(Kafka.name("other")) + ":" + SecureCluster.PASSWORD;
        List<String> brokers = new ArrayList<>();
        try (GokafkaClient client = cluster.brokers.connect()) {
            for (BrokerInfo broker : client.brokers().cluster().brokers()) {
                brokers.add(broker.endpoint(BrokerInfo.REST).orElseThrow() + "/v1/queues/" + queue);
            }
        }
        String now = "{\"waitMs\": 0}";
        for (String broker : brokers) {
            String url = broker + "/receive";
            Await.until(
                    "the broker has the ACL",
                    Kafka.TIMEOUT,
                    () -> curl(cluster, "https://" + url, now, worker).output().startsWith("{\"jobs\":[]}"));
            assertError("UNAUTHENTICATED", curl(cluster, "http://" + url, now, worker));
            assertError("UNAUTHENTICATED", curl(cluster, "https://" + url, now));
            assertError("GROUP_DENIED", curl(cluster, "https://" + url, now, stranger));
        }

        String receive = "https://" + brokers.getFirst() + "/receive";
        assertEquals(
                CURL_TIMED_OUT,
                curl(cluster, receive, "{\"lockMs\": 600000}", worker, "--max-time=1")
                        .exit());
        cluster.gokafka("produce", "--topic", queue, "hello");
        String[] job = curl(
                        cluster,
                        receive,
                        "{\"raw\": true}",
                        worker,
                        "--write-out= %header{gokafka-delivery-count} %header{gokafka-receipt}")
                .output()
                .split(" ", -1);
        assertEquals(List.of("hello", "1"), List.of(job[0], job[1]));

        String settle = "https://" + brokers.getLast() + "/settle";
        String accept = "{\"settlements\": [{\"receipt\": \"" + job[2] + "\", \"outcome\": \"accept\"}]}";
        assertError("GROUP_DENIED", curl(cluster, settle, accept, stranger));
        assertEquals("{}\n", curl(cluster, settle, accept, worker).output());
    }

    private static void assertError(String code, Child.Result result) {
        assertTrue(result.output().startsWith("{\"error\":{\"code\":\"" + code), result.output());
    }

    /** An option and its value are joined by an equals sign. */
    private static Child.Result curl(SecureCluster cluster, String url, String body, String... options)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "curl", "-sS", "--cacert", cluster.folder.resolve("ca.pem").toString(), "--json", body, url));
        List.of(options).forEach(option -> command.addAll(List.of(option.split("=", 2))));
        return Child.run("", Map.of(), command);
    }
}
