package io.gokafka.cli.command.records;

import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.cli.command.groups.ShareGroups;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.JobTopics;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.StartPosition;
import io.gokafka.client.Delivery;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.QueueConfig;
import io.gokafka.client.QueueConsumer;
import io.gokafka.client.Receipt;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Implements {@code consume --queue}. It prints a share group's records before acknowledging them, so a crash can repeat records but not
 * lose them. Not thread-safe.
 */
final class QueueLoop {
    private static final int MAX_BATCH = 500;

    /** A slow reader gets only as many records at a time as it takes in this time, which leaves the rest to other workers. */
    private static final Duration BATCH_TIME = Duration.ofMillis(250);

    /** Well below the shortest lock. */
    private static final Duration MIN_RENEWAL_INTERVAL = Duration.ofMillis(200);

    private static final Duration WAIT = Duration.ofMillis(500);

    /** This worker may never get some waiting records: they may be backing off, blocked by their key or held by other members. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(10);

    private final Invocation invocation;
    private final GokafkaClient client;
    private final RecordSink sink;
    private final QueueOptions options;
    private final String topic;
    private volatile boolean isStopped;
    private int batch = 1;

    QueueLoop(Invocation invocation, GokafkaClient client, RecordSink sink, QueueOptions options, String topic) {
        this.invocation = invocation;
        this.client = client;
        this.sink = sink;
        this.options = options;
        this.topic = topic;
    }

    /** Without {@code follow}, ends once no record is waiting or in flight, or with a warning after {@link #MAX_IDLE}. */
    void run(Optional<StartPosition> start, boolean follow) {
        prepare(start);
        try (QueueConsumer worker = client.queueConsumer(QueueConfig.of(options.group(), topic))) {
            invocation.stop().onStop(() -> stop(worker), Duration.ofSeconds(10));
            Deadline idle = Deadline.in(MAX_IDLE);
            while (!isStopped && !sink.isFull()) {
                List<Delivery> deliveries = worker.receive((int) Math.min(batch, sink.room()), WAIT);
                if (!deliveries.isEmpty()) {
                    hand(deliveries);
                    idle = Deadline.in(MAX_IDLE);
                } else if (!follow && isDrained()) {
                    return;
                } else if (!follow && idle.passed()) {
                    warnOfUnfinishedRecords();
                    return;
                }
            }
        }
    }

    private void warnOfUnfinishedRecords() {
        invocation
                .err()
                .println("gokafka: warning: no records received for " + MAX_IDLE.toSeconds()
                        + " s, but the queue may not be empty: records can be locked, in retry backoff, or blocked by their key."
                        + " See 'gokafka queues describe " + options.group() + "', or keep waiting with --follow");
    }

    private void stop(QueueConsumer worker) {
        isStopped = true;
        worker.stop();
    }

    /** As with {@code --group}, a group that is new to the topic starts at the beginning, unless a flag or setting says otherwise. */
    private void prepare(Optional<StartPosition> start) {
        String group = options.group();
        Metadata.Topic described = client.topics().describe(topic);
        JobTopics.check(topic, described.configs());
        if (ShareGroups.typeOf(client, group)
                .filter(type -> type != GroupType.SHARE)
                .isPresent()) {
            throw CliException.failed(
                    "'" + group + "' is a consumer group; use --group, or choose another name for the queue");
        }
        if (start.isEmpty()
                && ShareGroups.ownSetting(client, group, "share.auto.offset.reset")
                        .isPresent()) {
            return;
        }
        ShareGroups.beginUnused(
                client,
                group,
                described,
                start.orElseGet(StartPosition.Beginning::new).query());
    }

    private void hand(List<Delivery> deliveries) {
        print(deliveries);
        List<CompletableFuture<Receipt>> receipts =
                deliveries.stream().map(this::acknowledge).toList();
        List<Receipt> doubtful = receipts.stream()
                .map(CompletableFuture::join)
                .filter(receipt -> !receipt.isConfirmed())
                .toList();
        if (!doubtful.isEmpty()) {
            invocation
                    .err()
                    .println("gokafka: " + Amounts.plural(doubtful.size(), "record")
                            + " may be redelivered because the acknowledgment was not confirmed: "
                            + doubtful.getFirst());
        }
    }

    private void print(List<Delivery> deliveries) {
        long start = System.nanoTime();
        Thread renewing = Thread.startVirtualThread(() -> renew(deliveries));
        try {
            deliveries.forEach(delivery -> sink.write(delivery.record()));
            sink.flush();
        } finally {
            renewing.interrupt();
        }
        long fitting = deliveries.size() * BATCH_TIME.toNanos() / Math.max(1, System.nanoTime() - start);
        batch = Math.clamp(fitting, 1, Math.min(MAX_BATCH, 4 * batch));
    }

    /** A write to a full pipe blocks for as long as its reader likes. */
    private static void renew(List<Delivery> deliveries) {
        try {
            while (true) {
                Duration left = deliveries.stream()
                        .map(Delivery::lockLeft)
                        .min(Duration::compareTo)
                        .orElseThrow();
                Thread.sleep(Math.max(left.toMillis() / 3, MIN_RENEWAL_INTERVAL.toMillis()));
                deliveries.forEach(delivery -> {
                    var _ = delivery.renew(); // a lost lock is reported when the record is acknowledged
                });
            }
        } catch (InterruptedException _) {
            // They are printed.
        }
    }

    private CompletableFuture<Receipt> acknowledge(Delivery delivery) {
        return switch (options.verdict()) {
            case ACCEPT -> delivery.accept();
            case RELEASE -> delivery.release();
            case REJECT -> delivery.reject();
        };
    }

    /** A record in flight may be on its way to this worker. */
    private boolean isDrained() {
        List<QueueFigures> stats = client.queues().figures(options.group()).stream()
                .filter(each -> each.topic().equals(topic))
                .toList();
        return stats.size() >= client.topics().describe(topic).partitions().size()
                && stats.stream().allMatch(each -> each.waiting() == 0 && each.inFlight() == 0);
    }
}
