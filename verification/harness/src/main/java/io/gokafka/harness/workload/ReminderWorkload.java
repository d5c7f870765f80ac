package io.gokafka.harness.workload;

import io.gokafka.kit.schedule.ScheduleHistory.Answer;
import io.gokafka.kit.schedule.ScheduleHistory.Change;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Schedules, moves and cancels {@link Reminders} with Kafka's producer. A third of the steps are transactions, and some
 * of those abort.
 *
 * <p>Due times are up to 3 s ahead. A record's timestamp counts as the time of its delivery.
 */
public final class ReminderWorkload extends Loop {
    private static final String NAME = "reminders";
    private static final int CHANGES_IN_A_STEP = 8;
    private static final Duration PAUSE = Duration.ofMillis(250);
    /** A multiple of the pause, so that changes race with due times. */
    private static final long TICK_MILLIS = 2 * PAUSE.toMillis();

    private static final int MAX_TICKS_AHEAD = 6;

    private final Run run;
    private final Reminders reminders;
    private final Random random;
    /** By whether the producer has a transactional id. */
    private final Map<Boolean, KafkaProducer<String, String>> producers = new HashMap<>();

    /** Uses {@code reminders} from its start until it is closed. */
    public ReminderWorkload(Run run, Reminders reminders, long seed) {
        super(NAME, run.problems());
        this.run = run;
        this.reminders = reminders;
        this.random = new Random(seed);
    }

    @Override
    void step() throws InterruptedException {
        long ahead = TICK_MILLIS * random.nextInt(MAX_TICKS_AHEAD + 1);
        List<Change> changes = reminders.draw(CHANGES_IN_A_STEP, () -> ahead);
        try {
            reminders.answered(changes, random.nextInt(3) == 0 ? transact(changes) : send(changes));
        } catch (ExecutionException | RuntimeException e) {
            reminders.answered(changes, Answer.UNKNOWN);
            end();
            if (TransactionErrors.isFenced(e)) {
                run.problems().borne(e);
            } else {
                run.problems().failed(NAME, "scheduling", e);
            }
        }
        pause(PAUSE);
    }

    private Answer send(List<Change> changes) throws InterruptedException, ExecutionException {
        reminders.send(producer(false), changes);
        return Answer.ACKNOWLEDGED;
    }

    private Answer transact(List<Change> changes) throws InterruptedException, ExecutionException {
        KafkaProducer<String, String> producer = producer(true);
        producer.beginTransaction();
        reminders.send(producer, changes);
        if (random.nextInt(3) == 0) {
            producer.abortTransaction();
            return Answer.ABORTED;
        }
        producer.commitTransaction();
        return Answer.ACKNOWLEDGED;
    }

    private KafkaProducer<String, String> producer(boolean isTransactional) {
        boolean isNew = !producers.containsKey(isTransactional);
        KafkaProducer<String, String> producer = producers.computeIfAbsent(isTransactional, this::open);
        if (isNew && isTransactional) {
            producer.initTransactions();
        }
        return producer;
    }

    private KafkaProducer<String, String> open(boolean isTransactional) {
        ClientTimes times = ClientTimes.SHORT;
        Map<String, Object> config = KafkaConfigs.client(
                run.addresses().bootstrap(Protocol.KAFKA, random),
                isTransactional ? NAME + "-transactions" : NAME,
                times);
        config.put(
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                Math.toIntExact(times.delivery().toMillis()));
        config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, times.operation().toMillis());
        if (isTransactional) {
            config.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, NAME);
            config.put(
                    ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, Math.toIntExact(Ledger.TRANSACTION_TIMEOUT.toMillis()));
        }
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    @Override
    void end() {
        producers.values().forEach(producer -> producer.close(Duration.ZERO));
        producers.clear();
    }
}
