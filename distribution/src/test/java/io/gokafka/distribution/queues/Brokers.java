package io.gokafka.distribution.queues;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.client.ClientConfig;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** The addresses of a cluster, and clients whose time-outs outlast a loaded machine. */
record Brokers(List<String> grpc, String kafka) {
    static final Duration TIMEOUT = Duration.ofMinutes(3);
    static final Duration POLL = Duration.ofMillis(500);

    static Brokers of(TestCluster cluster) {
        return new Brokers(
                cluster.nodes().stream().map(BrokerNode::grpc).toList(),
                cluster.nodes().stream().map(BrokerNode::kafka).collect(Collectors.joining(",")));
    }

    GokafkaClient connect() {
        return GokafkaClient.connect(ClientConfig.of(String.join(",", grpc)).withOperationTimeout(TIMEOUT));
    }

    Map<String, Object> kafkaConfig(Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(more);
        config.put("bootstrap.servers", kafka);
        return config;
    }

    KafkaConsumer<byte[], byte[]> kafkaConsumer() {
        return new KafkaConsumer<>(
                kafkaConfig(Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 100)),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    /** Reads a topic, aborted records too. Returns the offset up to which each partition was read. */
    List<Long> read(String topic, int partitions, Consumer<ConsumerRecord<byte[], byte[]>> reader) {
        List<TopicPartition> all = IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        try (var consumer = kafkaConsumer()) {
            consumer.assign(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all, TIMEOUT);
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                assertTrue(System.nanoTime() - deadline < 0, () -> "not read up to " + ends);
                consumer.poll(POLL).forEach(reader);
            }
            return all.stream().map(consumer::position).toList();
        }
    }
}
