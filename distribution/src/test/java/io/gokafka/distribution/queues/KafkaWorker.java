package io.gokafka.distribution.queues;

import io.gokafka.api.TopicPartition;
import io.gokafka.kit.queue.Delivery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Kafka's share consumer in the loop of the guide: poll, acknowledge, commit. */
final class KafkaWorker implements Worker {

    private final KafkaShareConsumer<byte[], byte[]> consumer;
    private final Handler handler;

    KafkaWorker(Brokers brokers, String queue, Handler handler, int maxRecords) {
        this.handler = handler;
        consumer = new KafkaShareConsumer<>(
                brokers.kafkaConfig(Map.of(
                        "group.id", queue, "share.acknowledgement.mode", "explicit", "max.poll.records", maxRecords)),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.subscribe(List.of(queue));
    }

    @Override
    public List<Delivery> poll() {
        List<Delivery> held = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Brokers.POLL)) {
            Delivery attempt = handler.handle(
                    new TopicPartition(record.topic(), record.partition()),
                    record.offset(),
                    record.value(),
                    record.deliveryCount().orElseThrow());
            consumer.acknowledge(record, AcknowledgeType.valueOf(attempt.type().name()));
            held.add(attempt);
        }
        // After a recreation, one commit can have the same partition of two topics.
        Map<Integer, Boolean> confirmed = new HashMap<>();
        consumer.commitSync()
                .forEach((partition, failure) ->
                        confirmed.merge(partition.partition(), failure.isEmpty(), Boolean::logicalAnd));

        return held.stream()
                .map(each -> Handler.answered(
                        each, confirmed.getOrDefault(each.partition().partition(), false)))
                .toList();
    }

    @Override
    public void close() {
        consumer.close();
    }
}
