package io.gokafka.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.Metadata;
import io.gokafka.transport.kafka.api.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a client meets on the wire while its broker starts or stops. franz-go fails its records at an orderly close before the first answer. */
final class StartAndStopTest {
    private static final short METADATA = 9;

    private static KafkaWorld world(boolean isOpen) {
        KafkaWorld world = new KafkaWorld(Map.of(), isOpen);
        world.broker.answers(brokersOnly());
        return world;
    }

    private static Metadata.Result brokersOnly() {
        Metadata.Result all = World.cutOff(Optional.empty());
        return new Metadata.Result(all.clusterId(), all.brokers(), Optional.empty(), List.of(), List.of(), Map.of());
    }

    private static void askForVersions(RawClient client, int version) {
        client.send(RawClient.frame((short) version, 1, new ApiVersionsRequestData()));
        client.receive(1, ApiKeys.API_VERSIONS, (short) version, new ApiVersionsResponseData());
    }

    private static void sendMetadata(RawClient client) {
        client.send(RawClient.frame(METADATA, 2, new MetadataRequestData().setTopics(List.of())));
    }

    private static void assertListsBrokers(RawClient client) {
        assertFalse(client.receive(2, ApiKeys.METADATA, METADATA, new MetadataResponseData())
                .brokers()
                .isEmpty());
    }

    private static void assertReset(RawClient client) {
        assertInstanceOf(
                SocketException.class,
                assertThrows(UncheckedIOException.class, client::rest).getCause());
    }

    @Test
    void startingBrokerHoldsTheFirstRequestUntilItServes() throws IOException {
        try (KafkaWorld world = world(false);
                RawClient client = world.connect()) {
            sendMetadata(client);
            assertTrue(client.isHeldFor(Duration.ofMillis(300)));
            world.isOpen = true;
            assertListsBrokers(client);
        }
    }

    @Test
    @Tag("slow")
    void longStartEndsInAReset() {
        try (KafkaWorld world = world(false);
                RawClient client = world.connect()) {
            askForVersions(client, 0);
            sendMetadata(client);
            assertReset(client);
        }
    }

    @Test
    void stoppingBrokerRefusesConnectionsAndResetsThoseThatItHasNotServed() {
        try (KafkaWorld world = world(true);
                RawClient producer = world.connect();
                RawClient admin = world.connect();
                RawClient silent = world.connect()) {
            List.of(producer, admin, silent).forEach(client -> askForVersions(client, 0));
            world.transport.stopAccepting();
            world.isOpen = false;
            assertThrows(UncheckedIOException.class, world::connect);

            sendMetadata(producer);
            assertReset(producer);
            admin.send(RawClient.frame((short) 0, 2, new DescribeClusterRequestData()));
            assertReset(admin);
            world.transport.close();
            assertReset(silent);
        }
    }

    /** A reset could discard answers that the client has not read yet. */
    @Test
    void servedConnectionIsClosedInOrder() {
        try (KafkaWorld world = world(true);
                RawClient client = world.connect()) {
            sendMetadata(client);
            assertListsBrokers(client);
            world.isOpen = false;
            world.transport.close();
            assertEquals(0, client.rest().length);
        }
    }

    @Test
    void onlyAClientLikeKafkaGoDelaysAStop() {
        try (KafkaWorld world = world(true);
                RawClient other = world.connect();
                RawClient kafkaGo = world.connect()) {
            askForVersions(other, 2);
            sendMetadata(other);
            assertListsBrokers(other);
            askForVersions(kafkaGo, 0);
            assertFalse(world.transport.expectsMetadataRefresh(Duration.ZERO));

            sendMetadata(kafkaGo);
            assertListsBrokers(kafkaGo);
            assertTrue(world.transport.expectsMetadataRefresh(Duration.ZERO));
            assertFalse(world.transport.expectsMetadataRefresh(Duration.ofMinutes(1)), "the client has asked since");
        }
    }
}
