package io.gokafka.client;

import io.gokafka.api.TopicPartition;

/**
 * The position of a record that was sent.
 *
 * {@snippet :
 * String place(Producer producer) {
 *     RecordMetadata sent = producer.send(ProducerRecord.of("orders", "hello")).join();
 *     return sent.partition() + " at " + sent.offset();
 * }
 * }
 *
 * @param partition the partition
 * @param offset its offset; -1 with {@link io.gokafka.api.request.Acks#NONE}
 * @param timestamp its timestamp in milliseconds since the epoch, which is the broker's append time if the topic has {@code
 *     message.timestamp.type=LogAppendTime}
 */
public record RecordMetadata(TopicPartition partition, long offset, long timestamp) {}
