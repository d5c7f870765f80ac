import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Schedules two reminders, cancels one, moves the other, and waits for that reminder.
 *
 * <p>Run it with Kafka's client: {@code java -cp kafka-clients.jar:slf4j-api.jar Reminders.java}
 */
public final class Reminders {
    private static final String CLUSTER = "localhost:9092";

    public static void main(String[] args) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", CLUSTER);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(reminder("order-3", "remind cy", Duration.ofDays(3))).get();
            producer.send(reminder("order-4", "remind di", Duration.ofDays(3))).get();
            producer.send(new ProducerRecord<>("mails.later", "order-3", null)).get(); // cancels
            var sooner = reminder("order-4", "remind di", Duration.ofSeconds(2));
            producer.send(sooner).get(); // moves
        }
        receive();
    }

    static ProducerRecord<String, String> reminder(String key, String value, Duration delay) {
        var record = new ProducerRecord<>("mails.later", key, value);
        record.headers().add("deliver-at", Instant.now().plus(delay).toString().getBytes(UTF_8));
        return record;
    }

    static void receive() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", CLUSTER,
                "group.id", "reminders",
                "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("mails"));
            ConsumerRecords<String, String> records;
            do {
                records = consumer.poll(Duration.ofSeconds(1));
            } while (records.isEmpty());
            records.forEach(record -> System.out.println("delivered " + record.key() + " " + record.value()));
        }
    }
}
