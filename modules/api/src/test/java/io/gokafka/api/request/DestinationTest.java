package io.gokafka.api.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The requests whose destination depends on their content. The compiler checks the kind of destination of the other requests. */
final class DestinationTest {
    private static final Destination ANY = new Destination.AnyBroker();
    private static final BrokerId NODE = new BrokerId("node2");

    @Test
    void onlyATransactionalProducerNeedsACoordinatorForItsId() {
        var producer = new InitProducer.Transactional("payments", Duration.ofSeconds(1), Optional.empty());
        assertEquals(
                new Destination.TransactionCoordinator("payments"),
                new InitProducer(Optional.of(producer)).destination());
        assertEquals(ANY, new InitProducer().destination());
    }

    @Test
    void aBrokerReturnsItsOwnSettings() {
        assertEquals(
                new Destination.NamedBroker(NODE),
                new DescribeConfig(new DescribeConfig.Resource.Broker(NODE)).destination());
        assertEquals(ANY, new DescribeConfig(new DescribeConfig.Resource.Topic("orders")).destination());
    }

    @Test
    void aRequestForSeveralPartitionsGoesToTheLeaderOfTheFirst() {
        Destination leader = new Destination.PartitionLeader("orders", 3);
        var partitions = List.of(new Fetch.Partition("orders", 3, 0, 1), new Fetch.Partition("bills", 1, 0, 1));
        assertEquals(leader, new Fetch(partitions, 0, 1, Duration.ZERO, false).destination());
        assertEquals(ANY, new Fetch(List.of(), 0, 1, Duration.ZERO, false).destination());

        var marker = new WriteMarkers.Marker(
                new TopicPartition("orders", 3), Optional.empty(), new ProducerIdentity(1, (short) 0), true, 0, 0);
        assertEquals(leader, new WriteMarkers(List.of(marker)).destination());
        assertEquals(ANY, new WriteMarkers(List.of()).destination());
    }

    @Test
    void anUncleanElectionBetweenBrokersGoesToTheChosenLeader() {
        assertEquals(ANY, new ElectLeader("orders", 0, true).destination());
        assertEquals(
                new Destination.ChosenBroker(),
                new ElectLeader("orders", 0, true, Optional.of(List.of(NODE))).destination());
    }
}
