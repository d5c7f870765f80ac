package io.gokafka.distribution.links;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.RawConnection;
import io.gokafka.distribution.fixture.SecureCluster;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The state that a broker exports for links tells a user nothing that the user's rights hide. */
@ExtendWith(SecureCluster.Shared.class)
@Tag("ci")
class ExportRightsIT {
    private static final int STATE_TAG = 0x676c;

    @Test
    void eachKindOfStateNeedsItsRights(SecureCluster cluster) throws Exception {
        String name = Kafka.name("export");
        String hidden = Kafka.name("hidden");
        Path schema = Files.writeString(cluster.directory.resolve(hidden + ".avsc"), "\"string\"");
        cluster.brokers.run("schemas", "register", hidden, schema.toString());
        for (String topic : List.of(name, hidden)) {
            cluster.brokers.run("topics", "create", topic);
            cluster.brokers.run("produce", topic, "one");
            cluster.brokers.run("consume", topic, "--group", name + "-group");
            cluster.brokers.run("consume", topic, "--queue", name + "-queue", "--ack", "accept");
        }

        String ownerName = cluster.user(name);
        try (RawConnection nobody = logIn(cluster.raw(), cluster.user());
                RawConnection owner = logIn(cluster.raw(), ownerName)) {
            for (String part : List.of(
                    "acls\n",
                    "quotas\n",
                    "offsets\n" + name + "-group",
                    "group-settings\n" + name + "-queue",
                    "queues\n" + name + "-queue")) {
                DescribeClusterResponseData refused = export(nobody, part);
                assertTrue(List.of(30, 31).contains((int) refused.errorCode()), refused::toString);
                assertEquals("", data(refused));
            }
            for (String part : List.of("offsets\n" + name + "-group", "queues\n" + name + "-queue")) {
                Await.until(
                        part + " is exported",
                        Kafka.TIMEOUT,
                        () -> data(export(owner, part)).contains(name));
                assertFalse(data(export(owner, part)).contains(hidden), part);
            }
            String schemas = data(export(nobody, "schemas\n"));
            assertNotEquals("", schemas);
            assertFalse(schemas.contains(hidden), schemas);
        }
        for (BrokerNode node : cluster.brokers.nodes()) { // all but one catch up with the metadata's leader
            try (RawConnection owner = logIn(cluster.raw(node), ownerName)) {
                String positions = data(export(owner, "queues\n" + name + "-queue"));
                assertTrue(positions.contains(name) && !positions.contains(hidden), positions);
            }
        }
    }

    private static RawConnection logIn(RawConnection connection, String user) throws Exception {
        SecureCluster.logIn(connection, "PLAIN", "\0" + user + "\0" + SecureCluster.PASSWORD);
        return connection;
    }

    private static DescribeClusterResponseData export(RawConnection connection, String part) throws IOException {
        DescribeClusterRequestData request = new DescribeClusterRequestData();
        request.unknownTaggedFields().add(new RawTaggedField(STATE_TAG, part.getBytes(UTF_8)));
        return new DescribeClusterResponseData(
                connection.call(ApiKeys.DESCRIBE_CLUSTER, (short) 0, request), (short) 0);
    }

    private static String data(DescribeClusterResponseData answer) {
        return answer.unknownTaggedFields().stream()
                .map(field -> new String(field.data(), ISO_8859_1))
                .collect(Collectors.joining());
    }
}
