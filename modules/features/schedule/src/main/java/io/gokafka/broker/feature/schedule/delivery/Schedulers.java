package io.gokafka.broker.feature.schedule.delivery;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.request.Kernel;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

/** Runs a {@link Scheduler} for each partition of a schedule topic that this broker leads. Thread-safe. */
public final class Schedulers {
    private static final Duration LEADER_CHECK = Duration.ofMillis(200);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

    private record Running(Scheduler scheduler, Thread thread) {}

    private final DeliveryServices services;
    private final Semaphore metadataChanges = new Semaphore(0);
    private final Map<PartitionKey, Running> running = new LinkedHashMap<>();
    private boolean isStopped;

    /** Starts nothing. */
    public Schedulers(DeliveryServices services) {
        this.services = services;
        services.kernel().metadata().onChange(_ -> metadataChanges.release());
    }

    /**
     * Starts schedulers until the thread is interrupted, and then stops them all. Without a schedule topic, only a metadata change wakes
     * the thread.
     */
    public void supervise() throws InterruptedException {
        try {
            while (true) {
                metadataChanges.drainPermits();
                List<PartitionKey> partitions = schedulePartitions();
                do {
                    partitions.forEach(this::ofLeader);
                    Thread.sleep(LEADER_CHECK);
                } while (!partitions.isEmpty() && metadataChanges.availablePermits() == 0);
                metadataChanges.acquire();
            }
        } catch (InterruptedException e) {
            stop();
            throw e;
        }
    }

    /** The scheduler of a partition of a schedule topic. Throws a retriable {@link RequestException} unless this broker leads the partition. */
    public Scheduler require(ClusterImage.Topic topic, int partition) {
        Kernel kernel = services.kernel();
        return ofLeader(new PartitionKey(topic.id(), partition))
                .orElseThrow(
                        () -> kernel.failures().notLeader(kernel.directory().leader(topic.name(), partition)));
    }

    /** The partitions that this broker leads. Does not wait. */
    public List<ScheduleStatus> statuses() {
        return all().stream().map(each -> each.scheduler().status()).toList();
    }

    private List<PartitionKey> schedulePartitions() {
        return services.kernel().metadata().image().topics().values().stream()
                .filter(topic -> ScheduledRecords.targetOf(topic.configs()).isPresent())
                .flatMap(topic -> IntStream.range(0, topic.partitionCount())
                        .mapToObj(partition -> new PartitionKey(topic.id(), partition)))
                .toList();
    }

    private synchronized Optional<Scheduler> ofLeader(PartitionKey key) {
        if (isStopped
                || !(services.kernel().hosted().find(key).orElse(null) instanceof TopicLog log)
                || !log.replica().isLeaderReady()) {
            return Optional.empty();
        }
        // If the replica was closed and reopened, its old scheduler must end first.
        return Optional.of(running.computeIfAbsent(key, _ -> start(key, log)).scheduler())
                .filter(scheduler -> scheduler.log().log().equals(log));
    }

    private Running start(PartitionKey key, TopicLog log) {
        Scheduler scheduler = new Scheduler(services, key, log);
        return new Running(
                scheduler, Thread.ofVirtual().name("schedules-" + log.name()).start(() -> {
                    try {
                        scheduler.run();
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    } finally {
                        ended(key);
                    }
                }));
    }

    private synchronized void ended(PartitionKey key) {
        running.remove(key);
    }

    private synchronized List<Running> all() {
        return List.copyOf(running.values());
    }

    /** Lets running deliveries commit, so that a restart leaves no open transaction to block the target's consumers. */
    public void finish() {
        List<Running> last = startNoMore();
        last.forEach(each -> each.scheduler().stop());
        Deadline deadline = Deadline.in(STOP_TIMEOUT);
        try {
            for (Running each : last) {
                var _ = each.thread().join(deadline.remaining());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized List<Running> startNoMore() {
        isStopped = true;
        return all();
    }

    private void stop() throws InterruptedException {
        List<Running> last = startNoMore();
        last.forEach(each -> each.thread().interrupt());
        for (Running each : last) {
            var _ = each.thread().join(STOP_TIMEOUT);
        }
    }
}
