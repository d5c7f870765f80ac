package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerInfo;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.Reading;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;

/** Records with idempotency keys from before and after their topic got a second partition, which seals the first partition's keys. */
record SampleIdempotencyKeys(TestCluster cluster, String topic) implements SamplePart {
    static List<String> settings(int level) {
        return level < SampleUsedOffsets.LEVEL ? List.of() : List.of("rest-addr=127.0.0.1:0");
    }

    @Override
    public void write() throws Exception {
        SampleData.create(cluster, topic, Map.of("retention.ms", "-1"));
        produceTwice("before");
        cluster.run("topics", "alter", topic, "--partitions", "2");
        produceTwice("after");
    }

    @Override
    public void check() {
        assertEquals(List.of("before", "after"), values());
    }

    @Override
    public void resume() throws Exception {
        produceTwice("later");
        assertEquals(List.of("before", "after", "later"), values());
    }

    private List<String> values() {
        return Reading.values(Reading.all(Kafka.of(cluster), topic, 0));
    }

    private void produceTwice(String value) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(restApi().resolve("/v1/topics/" + topic + "/records"))
                .headers("Content-Type", "application/json", "Idempotency-Key", value)
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"records\":[{\"partition\":0,\"value\":\"%s\"}]}".formatted(value)))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (int attempt = 0; attempt < 2; attempt++) {
                HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
                assertEquals(200, response.statusCode(), response::body);
            }
        }
    }

    private URI restApi() {
        try (GokafkaClient client = cluster.connect()) {
            return client.brokers().list().stream()
                    .filter(BrokerInfo::alive)
                    .flatMap(broker -> broker.endpoint(BrokerInfo.REST).stream())
                    .map(address -> URI.create("http://" + address))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
