package io.gokafka.harness.workload;

import io.gokafka.api.TopicPartition;
import io.gokafka.harness.history.Event;
import io.gokafka.harness.history.Event.Mode;
import io.gokafka.harness.history.Event.Outcome;
import io.gokafka.harness.history.History;
import io.gokafka.harness.history.Value;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Kafka's producer with a transactional id, from its making to its end, which writes down what it does and is told. After the first
 * failure it is good for nothing but its end. For one thread.
 */
final class TransactionClient {
    private final Run run;
    private final String name;
    private final int number;
    private final KafkaProducer<byte[], byte[]> producer;
    private final Map<TopicPartition, Long> sequences = new HashMap<>();
    private final AtomicBoolean isBroken = new AtomicBoolean();
    private Optional<Event.Committing> offset = Optional.empty();
    private long sent;

    private TransactionClient(Run run, String id, boolean old, String bootstrap, ClientTimes times) {
        this.run = run;
        this.number = run.nextProducer();
        this.name = id + "-" + number;
        Map<String, Object> config = KafkaConfigs.client(bootstrap, name, times);
        config.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, id);
        config.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, Math.toIntExact(Ledger.TRANSACTION_TIMEOUT.toMillis()));
        config.put(
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                Math.toIntExact(times.delivery().toMillis()));
        config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, times.operation().toMillis());
        config.put(ProducerConfig.LINGER_MS_CONFIG, 0L);
        producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        if (old) {
            OldTransactions.speak(producer);
        }
    }

    /**
     * A new one, which takes the transactional id over; throws what the client throws when it cannot.
     *
     * @param old whether it speaks the old protocol, see {@link OldTransactions}
     */
    static TransactionClient open(Run run, String id, boolean old, String bootstrap, ClientTimes times) {
        TransactionClient client = new TransactionClient(run, id, old, bootstrap, times);
        try {
            client.producer.initTransactions();
        } catch (RuntimeException e) {
            client.crash();
            throw e;
        }
        client.add(new Event.TookOver(run.history().now(), client.name, id));
        return client;
    }

    /** Unique in a run; its events have it. */
    String name() {
        return name;
    }

    void begin() {
        producer.beginTransaction();
        add(new Event.Begun(now(), name));
    }

    /** Sends the next value; what goes wrong is noted, and fails the transaction. */
    Value send(TopicPartition partition, int padding) {
        Value value = new Value(number, sent++);
        long sequence = sequences.merge(partition, 1L, Long::sum) - 1;
        add(new Event.Sent(now(), name, partition, value, sequence, Mode.IDEMPOTENT));
        byte[] bytes = Payload.of(value, padding);
        AtomicBoolean isSettled = new AtomicBoolean(); // a client that has been replaced may tell of a record twice
        try {
            Future<RecordMetadata> _ = producer.send(
                    new ProducerRecord<>(partition.topic(), partition.partition(), null, bytes), (place, failure) -> {
                        if (!isSettled.compareAndSet(false, true)) {
                            return;
                        }
                        if (failure == null) {
                            add(new Event.Acknowledged(now(), name, partition, value, place.offset()));
                        } else {
                            failed(partition, value, failure);
                        }
                    });
        } catch (RuntimeException e) {
            if (isSettled.compareAndSet(false, true)) {
                failed(partition, value, e);
            }
        }
        return value;
    }

    private void failed(TopicPartition partition, Value value, Exception why) {
        add(new Event.Failed(now(), name, partition, value, false, Errors.reason(why)));
        note("sending to " + partition, why);
    }

    /** Has a group's offset committed with the transaction. Its failure is one of the transaction. */
    void commitOffset(ConsumerGroupMetadata group, TopicPartition partition, long next) {
        Event.Committing committing = new Event.Committing(now(), name, group.groupId(), partition, next);
        add(committing);
        offset = Optional.of(committing);
        try {
            producer.sendOffsetsToTransaction(Map.of(KafkaNames.kafka(partition), new OffsetAndMetadata(next)), group);
        } catch (RuntimeException e) {
            note("committing an offset", e);
        }
    }

    /** Ends the transaction; when that fails, or is told to nobody, the client is {@linkplain #isBroken broken}. */
    void end(boolean commit) {
        add(new Event.Ending(now(), name, commit));
        Outcome outcome = Outcome.UNKNOWN;
        try {
            if (commit) {
                producer.commitTransaction();
                outcome = Outcome.COMMITTED;
            } else {
                producer.abortTransaction();
                outcome = Outcome.ABORTED;
            }
        } catch (RuntimeException e) {
            note(commit ? "committing" : "aborting", e);
        }
        add(new Event.Ended(now(), name, outcome));
        Outcome told = outcome;
        offset.ifPresent(o -> add(offsetEnded(o, told)));
        offset = Optional.empty();
    }

    private Event offsetEnded(Event.Committing o, Outcome outcome) {
        return outcome == Outcome.COMMITTED
                ? new Event.Committed(now(), name, o.group(), o.partition(), o.offset(), o.at())
                : new Event.CommitFailed(
                        now(),
                        name,
                        o.group(),
                        o.partition(),
                        o.offset(),
                        outcome == Outcome.ABORTED,
                        "the transaction is " + outcome);
    }

    /** Whether an application would make a new one. */
    boolean isBroken() {
        return isBroken.get();
    }

    /** Ends as if it was killed: an open transaction stays open until another takes the id over, or its time is up. */
    void crash() {
        isBroken.set(true);
        producer.close(Duration.ZERO);
    }

    /** What follows the first failure says nothing new. */
    private void note(String what, Exception why) {
        if (isBroken.compareAndSet(false, true) && !TransactionErrors.isFenced(why)) {
            run.problems().failed(name, what, why);
        } else {
            run.problems().borne(why);
        }
    }

    private long now() {
        return run.history().now();
    }

    private void add(Event event) {
        History history = run.history();
        history.add(event);
    }
}
