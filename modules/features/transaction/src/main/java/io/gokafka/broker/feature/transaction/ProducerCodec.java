package io.gokafka.broker.feature.transaction;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.TransactionState;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.state.StateRecord;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Encodes a {@link TransactionalProducer}. Numbers are zigzag varints. Strings are UTF-8, prefixed with their length in bytes, and
 * lists are prefixed with their count.
 *
 * <pre>
 * key     type (1), transactional ID
 * value   version (1), ID, epoch, previous: 0, or 1 and ID and epoch, timeout, state, number, started, last use, partitions;
 *         null removes the producer
 * partitions   [topic, its ID: two numbers, metadata index, [delta from the previous partition, or from 0]]
 * state   0 empty, 1 ongoing, 2 committing, 3 aborting, 4 committed, 5 aborted
 * </pre>
 *
 * <p>An unknown type or version is rejected, because a replica that skipped it would diverge.
 */
final class ProducerCodec {
    private static final int PRODUCER = 1;
    private static final int VERSION = 1;

    /** A state is stored as its index in this list. */
    private static final List<TransactionState> STATES = List.of(
            TransactionState.EMPTY,
            TransactionState.ONGOING,
            TransactionState.COMMITTING,
            TransactionState.ABORTING,
            TransactionState.COMMITTED,
            TransactionState.ABORTED);

    private ProducerCodec() {}

    static StateRecord encode(TransactionalProducer producer) {
        return new StateRecord(key(producer.transactionalId()), value(producer));
    }

    static StateRecord removal(String transactionalId) {
        return new StateRecord(key(transactionalId), null);
    }

    /** The transactional ID in a key. */
    static String id(byte[] key) {
        ByteReader from = new ByteReader(key);
        int type = from.integer();
        if (type != PRODUCER) {
            throw new IllegalArgumentException("unknown record type: " + type);
        }
        String id = from.text();
        from.end();
        return id;
    }

    static TransactionalProducer decode(String id, byte[] value) {
        ByteReader from = new ByteReader(value);
        int version = from.integer();
        if (version != VERSION) {
            throw new IllegalArgumentException("unknown record version: " + version);
        }
        ProducerIdentity identity = identity(from);
        Optional<ProducerIdentity> previous = from.integer() == 0 ? Optional.empty() : Optional.of(identity(from));
        long timeout = from.number();
        TransactionState state = state(from.integer());
        long number = from.number();
        long started = from.number();
        long lastUse = from.number();
        TransactionalProducer producer = new TransactionalProducer(
                id, identity, previous, timeout, state, number, started, partitions(from), lastUse);
        from.end();
        return producer;
    }

    private static TransactionState state(int number) {
        if (number < 0 || number >= STATES.size()) {
            throw new IllegalArgumentException("unknown transaction state: " + number);
        }
        return STATES.get(number);
    }

    private static byte[] key(String transactionalId) {
        return new ByteWriter().number(PRODUCER).text(transactionalId).toBytes();
    }

    private static byte[] value(TransactionalProducer producer) {
        ByteWriter to = new ByteWriter().number(VERSION);
        write(to, producer.identity());
        to.number(producer.previous().isPresent() ? 1 : 0);
        producer.previous().ifPresent(previous -> write(to, previous));
        to.number(producer.timeoutMillis())
                .number(STATES.indexOf(producer.state()))
                .number(producer.number())
                .number(producer.started())
                .number(producer.lastUse());
        write(to, producer.partitions());
        return to.toBytes();
    }

    private static void write(ByteWriter to, ProducerIdentity identity) {
        to.number(identity.id()).number(identity.epoch());
    }

    private static ProducerIdentity identity(ByteReader from) {
        return new ProducerIdentity(from.number(), from.small());
    }

    private static void write(ByteWriter to, SortedMap<TopicPartition, TopicMark> partitions) {
        SortedMap<String, SortedMap<Integer, TopicMark>> byTopic = new TreeMap<>();
        partitions.forEach((partition, topic) ->
                byTopic.computeIfAbsent(partition.topic(), _ -> new TreeMap<>()).put(partition.partition(), topic));
        to.number(byTopic.size());
        byTopic.forEach((name, numbers) -> {
            TopicMark topic = numbers.firstEntry().getValue();
            to.text(name)
                    .number(topic.id().getMostSignificantBits())
                    .number(topic.id().getLeastSignificantBits())
                    .number(topic.index())
                    .number(numbers.size());
            int last = 0;
            for (int number : numbers.keySet()) {
                to.number(number - last);
                last = number;
            }
        });
    }

    private static SortedMap<TopicPartition, TopicMark> partitions(ByteReader from) {
        SortedMap<TopicPartition, TopicMark> partitions = new TreeMap<>();
        for (int topics = from.length(); topics > 0; topics--) {
            String name = from.text();
            TopicMark topic = new TopicMark(new UUID(from.number(), from.number()), from.number());
            int last = 0;
            for (int left = from.length(); left > 0; left--) {
                last += from.integer();
                partitions.put(new TopicPartition(name, last), topic);
            }
        }
        return partitions;
    }
}
