package io.gokafka.distribution.share;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RENEW;

import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.Queue;
import io.gokafka.tck.consensus.Await;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.NullMarked;

/** Programs with {@code KafkaShareConsumer}. Each gets a cluster and an unused name, and returns what it has seen. */
@NullMarked
final class ShareDeliveries {
    private ShareDeliveries() {}

    static List<String> acceptReleaseAndReject(Kafka kafka, String name) {
        try (Queue queue = new Queue(kafka, name, 1, "share.delivery.count.limit", "3");
                var worker = queue.worker()) {
            kafka.fill(name, 0, 3);
            List<String> seen = Queue.work(
                    worker, 5, record -> List.of(ACCEPT, RELEASE, REJECT).get((int) record.offset()));
            queue.awaitNoLag();
            return seen;
        }
    }

    static List<String> implicitAcknowledgement(Kafka kafka, String name) {
        try (Queue queue = new Queue(kafka, name, 1)) {
            List<String> seen = new ArrayList<>();
            try (var worker = queue.worker("share.acknowledgement.mode", "implicit")) {
                for (int round = 0; round < 3; round++) {
                    kafka.fill(name, 0, 1);
                    Queue.receive(worker).forEach(record -> seen.add(Queue.delivery(record)));
                }
                seen.addAll(Queue.commit(worker));
            }
            queue.awaitNoLag();
            return seen;
        }
    }

    static List<String> startAtTheEnd(Kafka kafka, String name) {
        try (Queue queue = new Queue(kafka, name, 1, "share.auto.offset.reset", "latest")) {
            kafka.fill(name, 0, 5);
            try (var worker = queue.worker()) {
                // Kafka stores the start offset with the first acknowledgement only, so records are sent until one
                // arrives.
                List<ConsumerRecord<String, String>> records = new ArrayList<>();
                Await.until("a new record arrives", Kafka.TIMEOUT, () -> {
                    kafka.fill(name, 0, 1);
                    worker.poll(Queue.POLL).forEach(records::add);
                    return !records.isEmpty();
                });
                return List.of("skips old records: " + (records.getFirst().offset() >= 5));
            }
        }
    }

    static List<String> startByDuration(Kafka kafka, String name) {
        try (Queue queue = new Queue(kafka, name, 1, "share.auto.offset.reset", "by_duration:PT1H");
                var producer = kafka.producer()) {
            for (int minutes : List.of(180, 120, 30, 0)) {
                long time = System.currentTimeMillis() - minutes * 60_000L;
                Kafka.get(producer.send(new ProducerRecord<>(name, 0, time, "k", "v")));
            }
            try (var worker = queue.worker()) {
                return Queue.accept(worker, 2);
            }
        }
    }

    static List<String> expiredLock(Kafka kafka, String name) {
        try (Queue queue = new Queue(kafka, name, 1, "share.record.lock.duration.ms", "3000");
                var slow = queue.worker();
                var other = queue.worker()) {
            kafka.fill(name, 0, 1);
            var held = Queue.receive(slow).getFirst();
            List<String> seen =
                    new ArrayList<>(List.of(Queue.delivery(held), "lock " + slow.acquisitionLockTimeoutMs()));
            seen.add(Queue.delivery(Queue.receive(other).getFirst()));
            slow.acknowledge(held);
            seen.addAll(Queue.commit(slow));
            return seen;
        }
    }

    static List<String> closeReleases(Kafka kafka, String name) {
        try (Queue queue = new Queue(kafka, name, 1)) {
            kafka.fill(name, 0, 1);
            try (var first = queue.worker()) {
                Queue.receive(first);
            }
            try (var second = queue.worker()) {
                return Queue.accept(second, 1);
            }
        }
    }

    static List<String> renew(Kafka kafka, String name) {
        try (Queue queue = new Queue(kafka, name, 1);
                var worker = queue.worker()) {
            kafka.fill(name, 0, 1);
            List<String> seen = new ArrayList<>(Queue.work(worker, 2, _ -> RENEW));
            seen.addAll(Queue.accept(worker, 1));
            queue.awaitNoLag();
            return seen;
        }
    }

    static List<String> renewDisabled(Kafka kafka, String name) {
        try (Queue queue = new Queue(kafka, name, 1, "share.renew.acknowledge.enable", "false");
                var worker = queue.worker()) {
            kafka.fill(name, 0, 1);
            return Queue.work(worker, 1, _ -> RENEW);
        }
    }

    /** The first three records only bring the worker up to speed, because gokafka starts it with one record and then two. */
    static List<String> recordLimit(Kafka kafka, String name) {
        try (Queue queue = new Queue(kafka, name, 1)) {
            kafka.fill(name, 0, 3);
            try (var producer = kafka.producer("linger.ms", 60_000, "compression.type", "gzip")) {
                IntStream.range(0, 7).forEach(i -> {
                    var _ = producer.send(new ProducerRecord<>(name, 0, "k", "v" + i));
                });
            }
            try (var worker = queue.worker("share.acquire.mode", "record_limit", "max.poll.records", 3)) {
                Queue.accept(worker, 3);
                return IntStream.range(0, 3)
                        .mapToObj(_ -> Queue.accept(worker, 1).toString())
                        .toList();
            }
        }
    }

    static List<String> readCommitted(Kafka kafka, String name) {
        return transactions(kafka, name, "read_committed", 2);
    }

    static List<String> readUncommitted(Kafka kafka, String name) {
        return transactions(kafka, name, "read_uncommitted", 3);
    }

    /** The offsets 0, 2 and 4 have records, and that at 2 is aborted. */
    private static List<String> transactions(Kafka kafka, String name, String isolation, int expected) {
        try (Queue queue = new Queue(kafka, name, 1, "share.isolation.level", isolation);
                var producer = kafka.producer("transactional.id", name)) {
            producer.initTransactions();
            for (boolean commits : List.of(true, false, true)) {
                producer.beginTransaction();
                Kafka.get(producer.send(new ProducerRecord<>(name, 0, "k", "v")));
                Runnable end = commits ? producer::commitTransaction : producer::abortTransaction;
                end.run();
            }
            try (var worker = queue.worker()) {
                return Queue.accept(worker, expected);
            }
        }
    }

    static List<String> deletedRecords(Kafka kafka, String name) {
        try (Queue queue = new Queue(kafka, name, 1)) {
            kafka.fill(name, 0, 6);
            Kafka.get(queue.admin
                    .alterShareGroupOffsets(name, Map.of(queue.first(), 1L))
                    .all());
            Kafka.get(queue.admin
                    .deleteRecords(Map.of(queue.first(), RecordsToDelete.beforeOffset(4)))
                    .all());
            try (var worker = queue.worker()) {
                return Queue.accept(worker, 2);
            }
        }
    }

    static List<String> deadLettersWithRecords(Kafka kafka, String name) {
        return deadLetters(kafka, name, true);
    }

    static List<String> deadLettersWithHeadersOnly(Kafka kafka, String name) {
        return deadLetters(kafka, name, false);
    }

    private static List<String> deadLetters(Kafka kafka, String name, boolean copies) {
        String target = "dlq." + name;
        try (Queue queue = new Queue(kafka, name, 1, "share.delivery.count.limit", "2")) {
            queue.createTopic(target, 1, Map.of("errors.deadletterqueue.group.enable", "true"));
            queue.set("errors.deadletterqueue.topic.name", target);
            queue.set("errors.deadletterqueue.copy.record.enable", Boolean.toString(copies));
            kafka.fill(name, 0, 3);
            try (var worker = queue.worker();
                    var reader = kafka.consumer()) {
                Queue.work(worker, 4, record -> List.of(ACCEPT, RELEASE, REJECT).get((int) record.offset()));
                reader.assign(List.of(new TopicPartition(target, 0)));
                List<String> letters = new ArrayList<>();
                Await.until(() -> "two dead letters, not " + letters, Kafka.TIMEOUT, () -> {
                    reader.poll(Queue.POLL)
                            .forEach(letter -> letters.add(text(letter).replace(name, "NAME")));
                    return letters.size() >= 2;
                });
                queue.awaitNoLag();
                return letters.stream().sorted().toList();
            }
        }
    }

    /** Messages are each broker's own. Kafka's letters lack the topic's id and the record's timestamp. */
    private static String text(ConsumerRecord<String, String> letter) {
        List<String> headers = new ArrayList<>();
        letter.headers()
                .forEach(header -> headers.add(
                        header.key().endsWith(".message")
                                ? header.key()
                                : header.key() + "=" + new String(header.value(), StandardCharsets.UTF_8)));
        headers.removeIf(header -> header.matches("__dlq\\.errors\\.(topic\\.id|timestamp)=.*"));
        return letter.key() + " " + letter.value() + " "
                + headers.stream().sorted().toList();
    }
}
