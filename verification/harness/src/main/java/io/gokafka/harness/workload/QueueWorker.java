package io.gokafka.harness.workload;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.kit.queue.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * A worker on Kafka's share consumer. Accepts most records, and releases or rejects others. While the run is not calm, the worker also renews its
 * locks, stalls beyond them, or ends with records in its hands.
 */
final class QueueWorker extends Loop {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int MAX_RECORDS = 100;
    private static final int MAX_EXPIRING_RECORDS = 3;
    private static final Duration BETWEEN_MISHAPS = Duration.ofSeconds(8);
    /** One record in so many is released by every worker, until the record has used up its deliveries. */
    private static final int POISON_ONE_IN = 200;

    private record Held(ConsumerRecord<String, String> record, Delivery delivery) {}

    private final Run run;
    private final Random random;
    private final Collection<Delivery> deliveries;
    /** The consumer hands a renewed record out again, which is no new delivery. */
    private final Map<String, Delivery> renewed = new HashMap<>();

    private @Nullable KafkaShareConsumer<String, String> consumer;
    private int consumers;
    private long nextMishap;
    /** When the last poll began that has left nothing in the consumer's buffer. */
    private long drainedAt;

    /** {@code deliveries} is shared by all workers. */
    QueueWorker(Run run, String name, Random random, Collection<Delivery> deliveries) {
        super(name, run.problems());
        this.run = run;
        this.random = random;
        this.deliveries = deliveries;
        planMishap();
    }

    private void planMishap() {
        nextMishap = System.nanoTime() + random.nextLong(2 * BETWEEN_MISHAPS.toNanos());
    }

    @Override
    void step() throws InterruptedException {
        try {
            KafkaShareConsumer<String, String> open = consumer != null ? consumer : open();
            List<Held> held = poll(open);
            if (held.isEmpty()) {
                return;
            }
            if (!run.isOver(nextMishap)) {
                acknowledge(open, held);
                return;
            }
            planMishap();
            switch (random.nextInt(3)) {
                case 0 -> crash(held);
                case 1 -> renew(open, held);
                default -> {
                    pause(stall(held.size()));
                    acknowledge(open, held);
                }
            }
        } catch (RuntimeException e) {
            end();
            throw e;
        }
    }

    /**
     * A live worker's locks last one lock duration for each record, plus 2 s. Only a small poll can outlast that without holding up the run, so
     * a larger one stalls just long enough to need its prolonged locks.
     */
    private static Duration stall(int records) {
        return records <= MAX_EXPIRING_RECORDS
                ? Queues.LOCK.multipliedBy(records + 1L).plusSeconds(1)
                : Queues.LOCK.multipliedBy(3).dividedBy(2);
    }

    private KafkaShareConsumer<String, String> open() {
        Map<String, Object> config = KafkaConfigs.client(
                run.addresses().bootstrap(Protocol.KAFKA, random), name() + "-" + ++consumers, ClientTimes.SHORT);
        config.put(ConsumerConfig.GROUP_ID_CONFIG, Queues.GROUP);
        config.put(ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG, "explicit");
        config.put(ConsumerConfig.SHARE_ACQUIRE_MODE_CONFIG, random.nextBoolean() ? "batch_optimized" : "record_limit");
        config.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, MAX_RECORDS);
        KafkaShareConsumer<String, String> opened =
                new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer = opened;
        opened.subscribe(List.of(Queues.TOPIC));
        return opened;
    }

    /** The consumer fetches in the background. A record that was not in the buffer at {@link #drainedAt} comes from a fetch that was open then, or from a later fetch. */
    private List<Held> poll(KafkaShareConsumer<String, String> open) {
        long begin = run.history().now();
        long fetchedAfter = drainedAt - ClientTimes.SHORT.request().toNanos();
        ConsumerRecords<String, String> records = open.poll(POLL);
        if (records.count() < MAX_RECORDS && renewed.isEmpty()) {
            drainedAt = begin;
        }
        List<Held> held = new ArrayList<>();
        for (ConsumerRecord<String, String> record : records) {
            String job = record.value();
            int count = record.deliveryCount().orElseThrow();
            Delivery before = renewed.get(job);
            if (before != null && before.count() == count) {
                renewed.remove(job);
                held.add(new Held(record, before));
            } else {
                var fetch = new Delivery.Fetch(
                        name() + "-" + consumers,
                        new TopicPartition(record.topic(), record.partition()),
                        OptionalLong.empty(),
                        fetchedAfter,
                        run.history().now());
                held.add(new Held(record, new Delivery(fetch, record.offset(), job, count)));
            }
        }
        return held;
    }

    private void acknowledge(KafkaShareConsumer<String, String> open, List<Held> held) {

        for (Held each : held) {
            AcknowledgeType answer = decide(each.record.value());
            each.delivery.acknowledge(answer, run.history().now());
            open.acknowledge(each.record, KafkaNames.kafka(answer));
        }
        List<Integer> confirmed = new ArrayList<>();
        try {
            confirmed.addAll(commit(open));
        } finally {
            long now = run.history().now();
            for (Held each : held) {
                // A failed acknowledgement may have taken effect: the consumer repeats it, and reports the last error.
                boolean isConfirmed = confirmed.contains(each.record.partition());
                each.delivery.answered(isConfirmed ? Delivery.Outcome.CONFIRMED : Delivery.Outcome.UNKNOWN, now);
                deliveries.add(each.delivery);
            }
        }
    }

    private AcknowledgeType decide(String value) {
        if (Math.floorMod(value.hashCode(), POISON_ONE_IN) == 0 || random.nextInt(20) == 0) {
            return AcknowledgeType.RELEASE;
        }
        return random.nextInt(50) == 0 ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT;
    }

    /** Returns the partitions whose acknowledgements are confirmed. */
    private List<Integer> commit(KafkaShareConsumer<String, String> open) {
        List<Integer> confirmed = new ArrayList<>();
        for (Map.Entry<TopicIdPartition, Optional<KafkaException>> each :
                open.commitSync(ClientTimes.SHORT.request()).entrySet()) {
            each.getValue()
                    .ifPresentOrElse(
                            run.problems()::borne,
                            () -> confirmed.add(each.getKey().partition()));
        }
        return confirmed;
    }

    /** The records are acknowledged after the next poll, which is later than their first lock would have lasted. */
    private void renew(KafkaShareConsumer<String, String> open, List<Held> held) throws InterruptedException {
        Duration mostOfTheLock = Queues.LOCK.multipliedBy(2).dividedBy(3);
        pause(mostOfTheLock);
        long sentAt = run.history().now();
        for (Held each : held) {
            open.acknowledge(each.record, KafkaNames.kafka(AcknowledgeType.RENEW));
            Optional.ofNullable(renewed.put(each.delivery.job(), each.delivery)).ifPresent(this::abandon);
        }
        List<Integer> confirmed = commit(open);
        held.stream()
                .filter(each -> confirmed.contains(each.record.partition()))
                .forEach(each -> each.delivery.renewed(sentAt, run.history().now()));
        pause(mostOfTheLock);
    }

    /** A consumer that is closed without any time sends nothing that it has to wait for, and its connections close. */
    private void crash(List<Held> held) {
        held.forEach(each -> abandon(each.delivery));
        end();
    }

    private void abandon(Delivery delivery) {
        delivery.letGo(run.history().now());
        deliveries.add(delivery);
    }

    @Override
    void end() {
        renewed.values().forEach(this::abandon);
        renewed.clear();
        KafkaShareConsumer<String, String> closing = consumer;
        consumer = null;
        try {
            if (closing != null) {
                closing.close(Duration.ZERO);
            }
        } catch (KafkaException e) {
            run.problems().borne(e);
        }
    }
}
