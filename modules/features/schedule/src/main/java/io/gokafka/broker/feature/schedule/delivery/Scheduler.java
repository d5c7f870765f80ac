package io.gokafka.broker.feature.schedule.delivery;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.broker.feature.schedule.index.PendingRecord;
import io.gokafka.broker.feature.schedule.index.PendingRecords;
import io.gokafka.broker.feature.schedule.index.ScheduleLog;
import io.gokafka.broker.feature.schedule.topic.Target;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.thread.WakeUp;
import io.gokafka.broker.thread.Worker;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Decides when one partition's records are delivered, for as long as this broker leads it.
 *
 * <p>Threading: one virtual thread calls {@link #run}, and the public methods are thread-safe.
 */
public final class Scheduler {
    private static final System.Logger LOG = System.getLogger(Scheduler.class.getName());

    /** Per transaction. */
    static final int MAX_RECORDS = 10_000;

    /** Records that become due within this time share a transaction. */
    private static final Duration LINGER = Duration.ofMillis(20);

    /** The clock and the metadata may change without a wake-up. */
    private static final long MAX_SLEEP_MILLIS = 500;

    private static final long MAX_BACKOFF_MILLIS = 2000;
    private static final Duration RETRY_REJECTED = Duration.ofSeconds(30);

    /** How long an earlier leader may take to finish its delivery. */
    private static final Duration HANDOVER = Duration.ofSeconds(2);

    /** A shorter delay does not concern an operator. */
    private static final long NOTABLE_MILLIS = 5000;

    private final DeliveryServices services;
    private final MetadataAccess metadata;
    private final UUID topicId;
    private final ScheduleLog log;
    private final PendingRecords waiting;
    private final DeliveryProducer producer;
    private final ReadAhead readAhead;
    private final Delivery delivery;
    private final AtomicLong delivered = new AtomicLong();
    private volatile Optional<String> failure = Optional.empty();
    private volatile boolean isStopped;
    private long backoffMillis;
    private int maxRecords = MAX_RECORDS;
    private Optional<Target> lastTarget = Optional.empty();
    private Deadline nextRetry = Deadline.in(RETRY_REJECTED);

    Scheduler(DeliveryServices services, ClusterImage.PartitionKey key, TopicLog partition) {
        this.services = services;
        this.metadata = services.kernel().metadata();
        this.topicId = key.topic();
        this.log = new ScheduleLog(partition, services.reads());
        this.waiting = new PendingRecords(log, services.budget());
        this.producer = new DeliveryProducer(services.kernel(), partition.replica(), key);
        this.readAhead = new ReadAhead(services, log, waiting);
        this.delivery = new Delivery(services, log, waiting, producer, readAhead);
    }

    /** The partition's log. */
    public ScheduleLog log() {
        return log;
    }

    /** The partition's pending records. */
    public PendingRecords waiting() {
        return waiting;
    }

    /** Returns a check for whether any delivery has run since this call. */
    public BooleanSupplier watchDeliveries() {
        long step = delivery.step();
        return () -> step % 2 == 1 || delivery.step() != step || !leads();
    }

    /** The state for operators. Does not wait. */
    public ScheduleStatus status() {
        ClusterImage image = metadata.image();
        PendingRecords.Summary summary = waiting.summary();
        long now = services.kernel().clock().millis();
        boolean isCopy = image.copies().isReadOnly(topicId);
        Optional<String> obstacle =
                topicIn(image).flatMap(topic -> services.targets().obstacle(image, topic));
        return new ScheduleStatus(
                log.log().name(),
                summary.waiting(),
                delivered.get(),
                Duration.ofMillis(isCopy ? 0 : Math.max(0, now - summary.earliestDue())),
                obstacle.or(() -> problem(summary, now)).orElse(""),
                isCopy);
    }

    private Optional<String> problem(PendingRecords.Summary summary, long now) {
        if (summary.rejected() > 0) {
            return Optional.of("the target rejected " + summary.rejected() + " of the due records, including the one "
                    + delivery.rejection());
        }
        if (now - summary.earliestUnstable() > NOTABLE_MILLIS) {
            return failure.or(
                    () -> Optional.of(
                            "due records are blocked by an open transaction in the schedule topic; see 'gokafka transactions list'"));
        }
        return failure.or(() -> Optional.of(
                        "only the earliest records fit in the leader's memory, so new keys are rejected; raise GOKAFKA_HEAP or schedule-max-waiting, or start the missing brokers")
                .filter(_ -> summary.dropped() > 0));
    }

    /** Returns once this broker no longer leads the partition, after finishing any delivery in progress. */
    void run() throws InterruptedException {
        WakeUp change = new WakeUp();
        Runnable onCommit = change::wake;
        log.log().replica().highWatermark().call(onCommit);
        try (waiting;
                readAhead;
                var _ = Worker.start(
                        "schedules-read-ahead-" + log.log().name(), ReadAhead.INTERVAL, readAhead::refresh)) {
            awaitHandover(change);
            while (!isStopped && leads()) {
                change.reset();
                long sleepMillis = roundOrBackOff();
                Deadline deadline = Deadline.in(Duration.ofMillis(sleepMillis));
                if (sleepMillis > 0) {
                    Thread.sleep(LINGER);
                    var _ = change.await(deadline.nanos());
                }
            }
        } finally {
            log.log().replica().highWatermark().forget(onCommit);
        }
    }

    /** Makes {@link #run} return after the current round. Thread-safe. */
    void stop() {
        isStopped = true;
    }

    private boolean leads() {
        return log.log().replica().takesPart()
                && log.log().replica().isLeaderReady()
                && topicIn(metadata.image()).isPresent();
    }

    private void awaitHandover(WakeUp change) throws InterruptedException {
        PartitionReader reader = log.log().reader();
        long end = reader.highWatermark();
        Deadline deadline = Deadline.in(HANDOVER);
        while (reader.lastStableOffset() < end && !deadline.passed() && change.await(deadline.nanos())) {
            change.reset();
        }
    }

    private long roundOrBackOff() throws InterruptedException {
        try {
            long sleepMillis = round();
            backoffMillis = 0;
            failure = Optional.empty();
            return sleepMillis;
        } catch (RuntimeException e) {
            String cause =
                    services.kernel().failures().toRequestException(e).failure().message();
            backoffMillis = Math.clamp(2 * backoffMillis, LINGER.toMillis(), MAX_BACKOFF_MILLIS);
            if (backoffMillis == MAX_BACKOFF_MILLIS
                    || services.kernel().clock().millis() - waiting.summary().nextDue() > NOTABLE_MILLIS) {
                report(cause);
            }
            Thread.sleep(backoffMillis);
            return 0;
        }
    }

    private void report(String cause) {
        if (failure.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Delivery of scheduled records from {0} is delayed: {1}",
                    log.log().name(),
                    cause);
        }
        failure = Optional.of("the broker is retrying a failed delivery: " + cause);
    }

    /** Makes at most one delivery. Returns the milliseconds until the next round. */
    private long round() throws InterruptedException {
        var _ = waiting.update();
        ClusterImage image = metadata.image();
        Optional<ClusterImage.Topic> topic = topicIn(image)
                .filter(_ -> metadata.isFreshSinceStart() && !image.copies().isReadOnly(topicId));
        if (topic.isEmpty()) {
            return MAX_SLEEP_MILLIS;
        }
        // Even without a delivery, because an earlier leader's open transaction would block the target's readers.
        var _ = producer.identity();
        if (services.targets().obstacle(image, topic.get()).isPresent()) {
            return MAX_SLEEP_MILLIS;
        }
        Target target = services.targets().find(image, topic.get().configs()).orElseThrow();
        retryRejected(target);
        long now = services.kernel().clock().strictlyReachedMillis();
        deliver(topic.get(), target, waiting.due(now, maxRecords));
        long nextDue = waiting.update().nextDue();
        return nextDue <= now
                ? 0
                : Math.clamp(nextDue - services.kernel().clock().strictlyReachedMillis(), 1, MAX_SLEEP_MILLIS);
    }

    /**
     * Transactions shrink after a failure, so a record that the target's leader rejects ends up alone, and little is aborted on the way.
     */
    private void deliver(ClusterImage.Topic topic, Target target, List<PendingRecord> due) throws InterruptedException {
        if (!due.isEmpty()) {
            int afterSuccess = Math.min(MAX_RECORDS, 4 * maxRecords);
            maxRecords = Math.max(1, due.size() / 8);
            delivered.addAndGet(delivery.deliver(topic, target, due));
            maxRecords = afterSuccess;
        }
    }

    private void retryRejected(Target target) {
        if (!lastTarget.equals(Optional.of(target)) || nextRetry.passed()) {
            waiting.retryRejected();
            lastTarget = Optional.of(target);
            nextRetry = Deadline.in(RETRY_REJECTED);
        }
    }

    private Optional<ClusterImage.Topic> topicIn(ClusterImage image) {
        return image.topic(topicId)
                .filter(topic -> ScheduledRecords.targetOf(topic.configs()).isPresent());
    }
}
