package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.tck.consensus.FreePorts;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The REST API admits no anonymous client that the Kafka listeners would not. */
class AnonymousAccessTest {
    private static final String BOTH = "transports=grpc,kafka";
    private static final String LOCAL_KAFKA = "kafka-addr=127.0.0.1:0";

    @TempDir
    private Path folder;

    @Test
    void withoutSecurityItCannotListenMoreWidelyThanKafka() {
        try (WholeBrokers brokers = new WholeBrokers(folder)) {
            brokers.assertStartRefused(
                    "would serve records without authentication", "node0", BOTH, LOCAL_KAFKA, "rest-addr=0.0.0.0:0");
        }
    }

    @Test
    void theGrpcPortCountsBecauseItServesKafkaClients() {
        try (WholeBrokers brokers = new WholeBrokers(folder)) {
            int grpc = FreePorts.next();
            RunningBroker broker = brokers.ready(
                    "node0",
                    BOTH,
                    LOCAL_KAFKA,
                    "grpc-addr=0.0.0.0:" + grpc,
                    "grpc-advertised-addr=127.0.0.1:" + grpc,
                    "rest-addr=0.0.0.0:0");

            HostPort rest = WholeBrokers.address(broker, BrokerInfo.REST);
            assertEquals(200, HttpReply.of(rest, "GET /v1/openapi.json", "").status());
        }
    }
}
