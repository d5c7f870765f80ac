package io.gokafka.broker.feature.schedule.delivery;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.schedule.index.PendingRecord;
import io.gokafka.broker.feature.schedule.index.PendingRecords;
import io.gokafka.broker.feature.schedule.index.ScheduleLog;
import io.gokafka.broker.feature.schedule.topic.ScheduleHeaders;
import io.gokafka.broker.feature.schedule.topic.Target;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.request.ClusterDirectory;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Delivers one partition's due records. A single transaction appends their tombstones to the schedule topic, and the records to the target.
 *
 * <p>Threading: confined to the scheduler's thread, except for {@link #rejection} and {@link #step}; blocks. Errors: {@link
 * RequestException}, after which the records are still pending.
 */
final class Delivery {
    private static final System.Logger LOG = System.getLogger(Delivery.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(1);

    private final DeliveryServices services;
    private final ScheduleLog log;
    private final PendingRecords waiting;
    private final DeliveryProducer producer;
    private final ReadAhead readAhead;
    private final AtomicLong step = new AtomicLong();
    private volatile String rejection = "";

    Delivery(
            DeliveryServices services,
            ScheduleLog log,
            PendingRecords waiting,
            DeliveryProducer producer,
            ReadAhead readAhead) {
        this.services = services;
        this.log = log;
        this.waiting = waiting;
        this.producer = producer;
        this.readAhead = readAhead;
    }

    /** Why a record was last rejected. */
    String rejection() {
        return rejection;
    }

    /** Counts the starts and ends of deliveries, so it is odd during one. */
    long step() {
        return step.get();
    }

    /** Delivers the records that the target accepts and that no client reschedules or cancels first. Returns their number. */
    int deliver(ClusterImage.Topic schedules, Target target, List<PendingRecord> due) throws InterruptedException {
        step.incrementAndGet();
        try (var _ = services.reserve(due)) {
            Map<Long, Record> content = readAhead.load(due);
            List<PendingRecord> records = accepted(waiting.unchanged(due), content, target);
            while (!records.isEmpty()) {
                List<PendingRecord> unchanged = attempt(schedules, target, records, content);
                if (unchanged.size() == records.size()) {
                    break;
                }
                records = unchanged;
            }
            return records.size();
        } catch (RequestException e) {
            if (due.size() > 1 || !Target.REJECTIONS.contains(e.code())) {
                throw e;
            }
            reject(due.getFirst(), e);
            return 0;
        } finally {
            step.incrementAndGet();
        }
    }

    /** Runs all local checks before the transaction, so that the target gets no aborted records. */
    private List<PendingRecord> accepted(List<PendingRecord> due, Map<Long, Record> content, Target target) {
        List<PendingRecord> accepted = new ArrayList<>();
        BitSet partitions = new BitSet();
        for (PendingRecord record : due) {
            try {
                Record delivered = ScheduleHeaders.delivered(contentOf(record, content));
                target.check(delivered, TIMEOUT);
                partitions.set(target.partitionOf(delivered));
                accepted.add(record);
            } catch (RequestException e) {
                if (!Target.REJECTIONS.contains(e.code())) {
                    throw e;
                }
                reject(record, e);
            }
        }
        partitions.stream()
                .forEach(partition ->
                        requireLeader(new TopicPartition(target.topic().name(), partition)));
        return accepted;
    }

    private void requireLeader(TopicPartition partition) {
        ClusterDirectory directory = services.kernel().directory();
        if (directory
                .leader(partition.topic(), partition.partition())
                .filter(directory::isReachable)
                .isEmpty()) {
            throw new RequestException(
                    ErrorCode.NO_LEADER, "target partition " + partition + " has no leader; start its brokers");
        }
    }

    private void reject(PendingRecord record, RequestException cause) {
        rejection = "at offset " + record.offset() + ": " + cause.getMessage();
        waiting.reject(record);
    }

    /** Returns the records whose keys had no newer record before their tombstones. Commits only if that is all of them. */
    private List<PendingRecord> attempt(
            ClusterImage.Topic schedules, Target target, List<PendingRecord> records, Map<Long, Record> content)
            throws InterruptedException {
        List<Record> scheduled =
                records.stream().map(record -> contentOf(record, content)).toList();
        ProducerIdentity transaction = producer.identity();
        waiting.began(transaction);
        try {
            appendTombstones(schedules, scheduled);
            // A tombstone after a newer record would erase a rescheduled record, or deliver a canceled one.
            List<PendingRecord> unchanged = waiting.unchanged(records);
            if (unchanged.size() < records.size()) {
                abort(transaction);
                return unchanged;
            }
            producer.send(
                    target, scheduled.stream().map(ScheduleHeaders::delivered).toList());
        } catch (RuntimeException e) {
            abort(transaction);
            throw e;
        }
        commit(transaction, records);
        return records;
    }

    /** Returns once this replica can read the tombstones. */
    private void appendTombstones(ClusterImage.Topic schedules, List<Record> records) throws InterruptedException {
        TopicLog partition = log.log();
        List<Record> tombstones = records.stream()
                .map(record -> new Record(0, 0, record.key(), null, List.of()))
                .toList();
        long end = producer.send(
                schedules, partition.name().partition(), partition.config().maxBatchBytes(), tombstones);
        Deadline deadline = Deadline.in(TIMEOUT);
        while (partition.reader().highWatermark() < end) {
            if (deadline.passed()) {
                throw new RequestException(ErrorCode.NO_LEADER, "this broker no longer leads the partition");
            }
            Thread.sleep(POLL);
        }
    }

    private void commit(ProducerIdentity transaction, List<PendingRecord> records) throws InterruptedException {
        try {
            producer.commit();
        } catch (RuntimeException e) {
            waiting.inDoubt(transaction);
            throw e;
        }
        waiting.committed(transaction, records);
    }

    private void abort(ProducerIdentity transaction) throws InterruptedException {
        waiting.aborted(transaction);
        try {
            producer.abort();
        } catch (RequestException e) {
            LOG.log(System.Logger.Level.DEBUG, "The next delivery will abort the previous one: {0}", e.getMessage());
        }
    }

    private static Record contentOf(PendingRecord record, Map<Long, Record> content) {
        Record found = content.get(record.offset());
        if (found == null) {
            throw new RequestException(
                    ErrorCode.INVALID_RECORD, "the record is no longer in the schedule topic; cancel it");
        }
        return found;
    }
}
