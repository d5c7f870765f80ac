package io.gokafka.harness.workload;

import io.gokafka.client.GokafkaClient;
import io.gokafka.kit.schedule.ScheduleHistory;
import io.gokafka.kit.schedule.ScheduleHistory.Answer;
import io.gokafka.kit.schedule.ScheduleHistory.Change;
import io.gokafka.tck.consensus.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A schedule topic and its target: draws changes, and reads and judges what was delivered. For one thread at a time. */
public final class Reminders {
    /** The schedule topic. */
    public static final String TOPIC = "reminders.later";

    private static final TopicPartition TARGET = new TopicPartition("reminders", 0);
    private static final int RECENT_KEYS = 40;
    private static final int MAX_SHOWN = 10;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Addresses addresses;
    private final InstantSource clock;
    private final Random random;
    private final ScheduleHistory history = new ScheduleHistory();
    /** The keys that may be changed again. A change with an unknown outcome may still arrive, so its key is left alone. */
    private final List<String> keys = new ArrayList<>();

    private int count;
    private long offset;

    /** {@code clock} is the brokers' time. */
    public Reminders(Addresses addresses, InstantSource clock, long seed) {
        this.addresses = addresses;
        this.clock = clock;
        this.random = new Random(seed);
    }

    /** Creates both topics. {@code compaction} has the settings of the schedule topic. */
    public static void createTopics(
            GokafkaClient client, int partitions, int replicas, Map<String, String> compaction) {
        Map<String, String> config = new HashMap<>(WorkloadSettings.TOPIC_CONFIG);
        client.topics().create(TARGET.topic(), 1, replicas, config);
        config.putAll(compaction);
        config.put("schedule.target", TARGET.topic());
        client.topics().create(TOPIC, partitions, replicas, config);
    }

    /** Half of the changes schedule a new key. The others move or cancel a recent key. */
    List<Change> draw(int changes, LongSupplier millisAhead) {
        List<Change> drawn = new ArrayList<>();
        while (drawn.size() < changes) {
            boolean isNew = keys.isEmpty() || random.nextBoolean();
            drawn.add(new Change(
                    isNew ? "key-" + count : keys.remove(random.nextInt(keys.size())),
                    "reminder-" + count,
                    isNew || random.nextBoolean()
                            ? OptionalLong.of(clock.millis() + millisAhead.getAsLong())
                            : OptionalLong.empty()));
            count++;
        }
        return drawn;
    }

    /** Returns when all changes are acknowledged. */
    void send(KafkaProducer<String, String> producer, List<Change> changes)
            throws InterruptedException, ExecutionException {
        for (Future<?> answer :
                changes.stream().map(change -> producer.send(recordOf(change))).toList()) {
            answer.get();
        }
    }

    private ProducerRecord<String, String> recordOf(Change change) {
        ProducerRecord<String, String> record = new ProducerRecord<>(
                TOPIC, null, clock.millis(), change.key(), change.due().isPresent() ? change.value() : null);
        change.due()
                .ifPresent(due -> record.headers()
                        .add("deliver-at", Instant.ofEpochMilli(due).toString().getBytes(StandardCharsets.UTF_8)));
        return record;
    }

    void answered(List<Change> changes, Answer answer) {
        for (Change change : changes) {
            history.answered(change, answer, clock.millis());
            if (answer != Answer.UNKNOWN) {
                keys.add(change.key());
            }
        }
        keys.subList(0, Math.max(0, keys.size() - RECENT_KEYS)).clear();
    }

    /**
     * Reads the target until it has each schedule that is due by a time, in milliseconds since 1970. Returns the first violations.
     *
     * @param clocksAgree false leaves out the rules that compare times
     */
    public List<String> audit(long dueBy, boolean clocksAgree) {
        List<String> wrong = new ArrayList<>();
        Map<String, Object> config = KafkaConfigs.consumer(
                addresses.bootstrap(Protocol.KAFKA, random), "reminders-audit", ClientTimes.SHORT);
        config.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        config.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 50);
        config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest"); // retention may delete a last marker
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(TARGET));
            consumer.seek(TARGET, offset);
            Await.until(
                    "all due reminders are read",
                    TIMEOUT,
                    () -> readsToEnd(consumer) && history.missing(dueBy).isEmpty());
        } catch (IllegalStateException e) {
            wrong.add(e.getMessage() + ", because of " + e.getCause());
        }
        history.missing(dueBy).forEach(change -> wrong.add(change + " is not delivered"));
        wrong.addAll(clocksAgree ? history.violations(0) : history.violationsWithoutTimes());
        if (history.deliveredValues().isEmpty()) {
            wrong.add("no reminder was delivered");
        }
        return wrong.stream().limit(MAX_SHOWN).toList();
    }

    private boolean readsToEnd(KafkaConsumer<String, String> consumer) {
        consumer.poll(POLL).forEach(record -> history.delivered(record.value(), record.timestamp()));
        offset = consumer.position(TARGET);
        return consumer.currentLag(TARGET).orElse(1) <= 0;
    }

    @Override
    public String toString() {
        return history.toString();
    }
}
