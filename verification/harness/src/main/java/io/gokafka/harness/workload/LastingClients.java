package io.gokafka.harness.workload;

import io.gokafka.kit.schedule.ScheduleHistory.Answer;
import io.gokafka.kit.schedule.ScheduleHistory.Change;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's producer, consumer and share consumer, which stay open for a whole year. For one thread. */
public final class LastingClients implements AutoCloseable {
    /** The topic, which must exist with one partition. */
    public static final String TOPIC = "orders";

    /** The consumer group. */
    public static final String GROUP = "billing";

    private static final int REMINDERS_IN_A_WEEK = 40;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(100);

    private final InstantSource clock;
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;
    private final KafkaShareConsumer<String, String> worker;

    /** Opens the clients. {@code clock} is the brokers' time. */
    public LastingClients(Addresses addresses, InstantSource clock, Random random) {
        this.clock = clock;
        String bootstrap = addresses.bootstrap(Protocol.KAFKA, random);
        try (Admin admin = KafkaAdmin.open(bootstrap, "operator", ClientTimes.SHORT)) {
            AlterConfigOp fromStart =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            Await.until("the share group takes its setting", TIMEOUT, () -> {
                admin.incrementalAlterConfigs(
                                Map.of(new ConfigResource(ConfigResource.Type.GROUP, Queues.GROUP), List.of(fromStart)))
                        .all()
                        .get();
                return true;
            });
        }
        Map<String, Object> config = KafkaConfigs.client(bootstrap, "lasting", ClientTimes.SHORT);
        producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        config.put(ConsumerConfig.GROUP_ID_CONFIG, Queues.GROUP);
        worker = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        config.put(ConsumerConfig.GROUP_ID_CONFIG, GROUP);
        config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of(TOPIC));
        consumer.subscribe(List.of(TOPIC));
    }

    /**
     * Sends a record, and waits until both consumers have received it.
     *
     * @throws IllegalStateException when a client is not served in time
     */
    public void work(int week) {
        String order = "the order of week " + week;
        Await.until(
                "the producer sends " + order,
                TIMEOUT,
                () -> producer.send(new ProducerRecord<>(TOPIC, 0, clock.millis(), "order", order))
                        .get()
                        .hasOffset());
        Await.until("the consumer receives " + order, TIMEOUT, () -> has(consumer.poll(POLL), order));
        Await.until("the consumer commits " + order, TIMEOUT, () -> {
            var _ = consumer.poll(Duration.ZERO); // ends a rebalance
            consumer.commitSync();
            return true;
        });
        Await.until("the share consumer receives " + order, TIMEOUT, () -> has(worker.poll(POLL), order));
        worker.commitAsync();
    }

    /**
     * Schedules, moves and cancels reminders for the next three weeks, and checks the reminders that are due.
     *
     * @throws IllegalStateException when a rule of schedules is broken, or the producer is not served in time
     */
    public void remind(Reminders reminders, Duration week) {
        // In the middle of a week, a reminder becomes due by a jump of the clocks. So it is read before retention
        // deletes it.
        PrimitiveIterator.OfLong ahead = LongStream.iterate(0, i -> i + 1)
                .map(i -> i % 4 * week.toMillis() - week.toMillis() / 2)
                .iterator();
        Await.until("the producer schedules reminders", TIMEOUT, () -> {
            List<Change> changes = reminders.draw(REMINDERS_IN_A_WEEK, ahead::nextLong);
            Answer answer = Answer.UNKNOWN;
            try {
                reminders.send(producer, changes);
                answer = Answer.ACKNOWLEDGED;
            } finally {
                reminders.answered(changes, answer);
            }
            return true;
        });
        List<String> wrong = reminders.audit(clock.millis(), true);
        if (!wrong.isEmpty()) {
            throw new IllegalStateException(String.join("; ", wrong));
        }
    }

    private static boolean has(ConsumerRecords<String, String> records, String value) {
        return StreamSupport.stream(records.spliterator(), false)
                .anyMatch(each -> each.value().equals(value));
    }

    @Override
    public void close() {
        producer.close(POLL);
        consumer.close();
        worker.close();
    }
}
