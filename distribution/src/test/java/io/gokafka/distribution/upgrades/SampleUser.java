package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.Metadata;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ResourceType;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A user with an ACL and a quota. */
record SampleUser(TestCluster cluster, String name) implements SamplePart {
    static final String PASSWORD = "password of a sample";
    private static final Map<QuotaType, Double> QUOTA = Map.of(QuotaType.PRODUCER_BYTE_RATE, 1e6);

    @Override
    public void write() {
        try (GokafkaClient client = cluster.connect()) {
            client.access().createUser(name, PASSWORD);
            client.access().addRules(List.of(acl()));
            client.access().alterQuotas(user(), QUOTA, List.of());
        }
    }

    @Override
    public void check() {
        try (GokafkaClient client = cluster.connect()) {
            assertEquals(QUOTA, client.access().quotas().get(user()));
        }
        assertEquals(List.of(acl().name()), visibleTopics(PASSWORD));
    }

    @Override
    public void resume() {
        try (GokafkaClient client = cluster.connect()) {
            client.access().changePassword(name, "another " + PASSWORD);
        }
        Await.until(
                "the new password fits",
                Kafka.TIMEOUT,
                () -> visibleTopics("another " + PASSWORD).equals(List.of(acl().name())));
    }

    private List<String> visibleTopics(String password) {
        try (GokafkaClient client = cluster.connectAs(name, password)) {
            return client.topics().list().stream().map(Metadata.Topic::name).toList();
        }
    }

    private Acl acl() {
        return Acl.allow(name, Operation.READ, ResourceType.TOPIC, name + "-log");
    }

    private QuotaEntity user() {
        return new QuotaEntity(Optional.of(name), Optional.empty());
    }
}
