package io.gokafka.broker.feature.transaction;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.peer.Peers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The transactional producers in all partitions of {@code __transaction_state}. An instance exists only if every partition is covered, so a
 * producer that is missing here is unknown to all coordinators.
 *
 * <p>A broker's list covers a partition if the broker leads it in the same term before and after making the list. It has then been the
 * leader throughout, and a leader either reads its part with a confirmed read or fails.
 *
 * <p>Threading: immutable.
 */
final class CompleteListing {

    /** A producer, and the broker that listed it. */
    record Listed(BrokerId coordinator, ListTransactions.Transaction transaction) {}

    private record Led(int partition, long term) {}

    private final Map<Long, Listed> producers;

    private CompleteListing(Map<Long, Listed> producers) {
        this.producers = producers;
    }

    /**
     * Queries the leaders that the metadata names. Blocks.
     *
     * @param attemptTimeout how long to wait for each list
     * @throws RequestException if a partition is not covered
     */
    static CompleteListing ask(ClusterImage image, Peers peers, Duration attemptTimeout) throws InterruptedException {
        Map<Long, Listed> producers = new HashMap<>();
        for (Map.Entry<BrokerId, List<Led>> each : leaders(image).entrySet()) {
            BrokerId broker = each.getKey();
            checkLeads(broker, each.getValue(), peers);
            ListTransactions.Result list = peers.ask(broker, new ListTransactions(), attemptTimeout);
            checkLeads(broker, each.getValue(), peers);
            list.transactions().forEach(listed -> producers.put(listed.producerId(), new Listed(broker, listed)));
        }
        return new CompleteListing(producers);
    }

    Optional<Listed> producer(long id) {
        return Optional.ofNullable(producers.get(id));
    }

    Collection<Listed> all() {
        return producers.values();
    }

    private static void checkLeads(BrokerId broker, List<Led> partitions, Peers peers) throws InterruptedException {
        for (Led led : partitions) {
            peers.confirmLeads(broker, new TopicPartition(TransactionsState.TOPIC, led.partition), led.term);
        }
    }

    private static Map<BrokerId, List<Led>> leaders(ClusterImage image) {
        ClusterImage.Topic topic = image.topic(TransactionsState.TOPIC)
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_TOPIC, "this broker has no metadata for topic " + TransactionsState.TOPIC));
        Map<BrokerId, List<Led>> leaders = new LinkedHashMap<>();
        for (int partition = 0; partition < topic.partitionCount(); partition++) {
            ClusterImage.Leader leader = image.leaders().get(new PartitionKey(topic.id(), partition));
            if (leader == null) {
                throw new RequestException(
                        ErrorCode.NO_LEADER, "partition " + partition + " of " + topic.name() + " has no leader");
            }
            leaders.computeIfAbsent(leader.broker(), _ -> new ArrayList<>()).add(new Led(partition, leader.term()));
        }
        return leaders;
    }
}
