package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.request.DescribeRestoredLogs;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.feature.backups.store.Point;
import io.gokafka.broker.feature.backups.store.Problem;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.request.ClusterCaller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Restores the partitions that this broker leads, a few at a time.
 *
 * <p>Threading: one worker calls {@link #pass} and {@link #stop}; {@link #describe} is for any thread.
 */
public final class LogRestores {
    private static final Duration AFTER_FAILURE = Duration.ofMillis(500);
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(10);

    private record Failed(Problem problem, long retryAt) {}

    /** A partition of the restore, with the id that its topic has in the backup. */
    private record Led(PartitionKey key, Partition partition, UUID storedTopic) {}

    private final ClusterCaller cluster;
    private final Archives archives;
    private final Runnable wake;
    private final Map<PartitionKey, Thread> working = new ConcurrentHashMap<>();
    private final Map<PartitionKey, Failed> failed = new ConcurrentHashMap<>();
    private final ReentrantLock loading = new ReentrantLock();
    private volatile @Nullable RestorePlan plan;

    /** Starts nothing. {@code wake} asks for the next pass. */
    public LogRestores(ClusterCaller cluster, Archives archives, Runnable wake) {
        this.cluster = cluster;
        this.archives = archives;
        this.wake = wake;
    }

    /** Begins to restore more partitions. Returns whether a restore is running. */
    public boolean pass() {
        ClusterImage image = cluster.image();
        Optional<RestoreBackup> running = image.backups().runningRestore();
        if (running.isEmpty()) {
            plan = null;
            failed.clear();
            return false;
        }
        for (Led led : led(image, running.get().id())) {
            if (working.size() < 2 * archives.limits().transfers() && isDue(led)) {
                Thread thread = Thread.ofVirtual()
                        .name("restore-" + led.partition().name())
                        .unstarted(() -> restore(running.get(), led));
                working.put(led.key(), thread);
                thread.start();
            }
        }
        return true;
    }

    private boolean isDue(Led led) {
        Failed last = failed.get(led.key());
        return led.partition().copy().isReadOnly()
                && !working.containsKey(led.key())
                && (last == null || System.nanoTime() - last.retryAt() >= 0);
    }

    private List<Led> led(ClusterImage image, UUID restore) {
        List<Led> all = new ArrayList<>();
        for (ClusterRecord.CopySet copy : image.links().copiesOf(restore)) {
            int count = image.topic(copy.topic())
                    .map(ClusterImage.Topic::partitionCount)
                    .orElse(0);
            for (int number = 0; number < count; number++) {
                PartitionKey key = new PartitionKey(copy.topic(), number);
                if (cluster.kernel().hosted().find(key).orElse(null) instanceof Partition partition
                        && partition.replica().isLeaderReady()
                        && partition.replica().hasBegun()) {
                    all.add(new Led(key, partition, copy.sourceTopic().orElseThrow()));
                }
            }
        }
        return all;
    }

    private void restore(RestoreBackup request, Led led) {
        try {
            Point.Topic topic = planOf(request).topics().stream()
                    .filter(each -> each.id().equals(led.storedTopic()))
                    .findFirst()
                    .orElseThrow();
            new LogRestore(cluster, archives, archives.of(request.store()), led.partition())
                    .run(topic.logs().get(led.key().partition()), () -> failed.remove(led.key()));
            failed.remove(led.key());
        } catch (RuntimeException e) {
            Problem problem = Problem.of(e, cluster.kernel().failures());
            failed.put(
                    led.key(),
                    new Failed(
                            problem,
                            System.nanoTime() + (problem.needsOperator() ? AFTER_REFUSAL : AFTER_FAILURE).toNanos()));
        } catch (InterruptedException _) {
            // The broker stops.
        } finally {
            working.remove(led.key());
            wake.run();
        }
    }

    private RestorePlan planOf(RestoreBackup request) throws InterruptedException {
        loading.lockInterruptibly();
        try {
            RestorePlan known = plan;
            if (known == null || !known.request().equals(request)) {
                known = RestorePlan.of(request, archives.of(request.store()).remembered(request.backup()));
                plan = known;
            }
            return known;
        } finally {
            loading.unlock();
        }
    }

    /** See {@link DescribeRestoredLogs}. A committed promotion is never undone, so the answer needs no proof of leadership. */
    public DescribeRestoredLogs.Result describe(DescribeRestoredLogs request) {
        return new DescribeRestoredLogs.Result(led(cluster.image(), request.restore()).stream()
                .map(led -> {
                    Problem problem = Optional.ofNullable(failed.get(led.key()))
                            .map(Failed::problem)
                            .orElse(Problem.NONE);
                    boolean isWhole = led.partition().copy().promotion().isPresent();
                    return new DescribeRestoredLogs.Log(
                            led.key().topic(),
                            led.key().partition(),
                            led.partition().reader().highWatermark(),
                            isWhole,
                            isWhole ? "" : problem.text(),
                            !isWhole && problem.needsOperator());
                })
                .toList());
    }

    /** Interrupts the running work. */
    public void stop() {
        working.values().forEach(Thread::interrupt);
    }
}
