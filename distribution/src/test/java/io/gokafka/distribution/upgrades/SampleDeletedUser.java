package io.gokafka.distribution.upgrades;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.TestCluster;

/** A user who has been deleted. */
record SampleDeletedUser(TestCluster cluster, String user) implements SamplePart {
    @Override
    public void write() {
        try (GokafkaClient client = cluster.connect()) {
            client.access().createUser(user, SampleUser.PASSWORD);
            client.access().deleteUser(user);
        }
    }

    @Override
    public void check() {
        assertFalse(exists());
    }

    @Override
    public void resume() {
        try (GokafkaClient client = cluster.connect()) {
            client.access().createUser(user, SampleUser.PASSWORD);
        }
        assertTrue(exists());
    }

    private boolean exists() {
        try (GokafkaClient client = cluster.connect()) {
            return client.access().users().stream().anyMatch(each -> each.name().equals(user));
        }
    }
}
