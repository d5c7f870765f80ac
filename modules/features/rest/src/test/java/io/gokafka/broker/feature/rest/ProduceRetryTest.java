package io.gokafka.broker.feature.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.broker.lifecycle.RunningBroker;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retries with an idempotency key, in a cluster that changes. */
@Tag("slow")
final class ProduceRetryTest {
    private static final int RECORDS_PER_REQUEST = 3;

    /** The first response to each request. */
    private final Map<Integer, String> responses = new ConcurrentHashMap<>();

    /** Two records go by their keys, and the one without a key comes first in every other request. */
    private static String body(int request) {
        List<String> records = List.of(
                "{'key': 'a%1$d', 'value': 'a%1$d'}", "{'key': 'b%1$d', 'value': 'b%1$d'}", "{'value': 'c%1$d'}");
        return ("{'records': [" + String.join(", ", request % 2 == 0 ? records : records.reversed()) + "]}")
                .formatted(request);
    }

    private void send(ProduceClient client, RunningBroker broker, int request) {
        String response = client.stored(broker, "request-" + request, body(request));
        assertEquals(responses.computeIfAbsent(request, _ -> response), response);
    }

    private void assertStoredOnce(ProduceClient client) {
        List<RunningBroker> brokers = client.cluster().running();
        responses.keySet().forEach(request -> send(client, brokers.get(request % brokers.size()), request));
        List<String> values = client.records().stream().map(Record::valueText).toList();
        assertEquals(RECORDS_PER_REQUEST * responses.size(), values.size());
        assertEquals(values.size(), values.stream().distinct().count());
    }

    private void awaitMoreRequests(List<CompletableFuture<Void>> senders) {
        int before = responses.size();
        Await.until(
                "more requests are stored",
                () -> responses.size() >= before + 15 || senders.stream().anyMatch(CompletableFuture::isDone));
    }

    @Test
    void concurrentRetriesStoreOnceWhilePartitionsAreAddedAndALeaderStops(@TempDir Path folder) {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(3, ProduceClient.SETTINGS)) {
            cluster.retry(new CreateTopic("orders", 2, 3, Map.of(), false));
            ProduceClient client = new ProduceClient(cluster, "orders");
            BrokerId leader = Await.value(
                    "partition 0 has a leader",
                    () -> client.partitions().getFirst().leader());
            List<RunningBroker> others = new ArrayList<>(cluster.running());
            RunningBroker stopped = others.stream()
                    .filter(broker -> broker.info().id().equals(leader))
                    .findFirst()
                    .orElseThrow();
            others.remove(stopped);

            AtomicBoolean done = new AtomicBoolean();
            // All four send the same requests, so they race for each key.
            List<CompletableFuture<Void>> senders = IntStream.range(0, 4)
                    .mapToObj(sender -> CompletableFuture.runAsync(
                            () -> {
                                for (int request = 0; !done.get(); request++) {
                                    send(client, others.get(sender % 2), request);
                                }
                            },
                            Thread::startVirtualThread))
                    .toList();
            try {
                awaitMoreRequests(senders);
                cluster.retry(new CreatePartitions("orders", 3, List.of(), false));
                awaitMoreRequests(senders);
                cluster.retry(new CreatePartitions("orders", 5, List.of(), false));
                awaitMoreRequests(senders);
                stopped.close();
                awaitMoreRequests(senders);
            } finally {
                done.set(true);
            }
            senders.forEach(Await::result);

            assertStoredOnce(client);
            assertNotEquals(List.of(), client.records(4));
        }
    }

    @Test
    void aRestartForgetsNeitherTheKeysNorTheEarlierPartitionCount(@TempDir Path folder) {
        try (WholeBrokers cluster = new WholeBrokers(folder)) {
            RunningBroker broker = cluster.ready("node0", ProduceClient.SETTINGS);
            cluster.retry(new CreateTopic("orders", 2, 1, Map.of(), false));
            ProduceClient client = new ProduceClient(cluster, "orders");
            IntStream.range(0, 10).forEach(request -> send(client, broker, request));
            cluster.retry(new CreatePartitions("orders", 7, List.of(), false));
            cluster.stopLast();
            cluster.ready("node0", ProduceClient.SETTINGS);
            assertStoredOnce(client);
        }
    }
}
