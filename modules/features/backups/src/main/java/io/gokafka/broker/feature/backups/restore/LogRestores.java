package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.request.RestoreBackup;
import io.gokafka.broker.feature.backups.create.BackupContext;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.Problem;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.partition.state.CopyHistory;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.common.request.DescribeRestoredLogs;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Restores the partitions that this broker leads, a few at a time.
 *
 * <p>Threading: one worker calls {@link #pass} and {@link #stop}; {@link #describe} is thread-safe.
 */
public final class LogRestores {
    private static final Duration AFTER_FAILURE = Duration.ofMillis(500);
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(10);

    private record Failed(Problem problem, Deadline retryAt) {}

    /** A partition being restored, with its topic's ID in the backup. */
    private record Led(PartitionKey key, TopicLog partition, UUID storedTopic) {}

    private final BackupContext parts;
    private final ClusterCaller cluster;
    private final Archives archives;
    private final Runnable wake;
    private final Map<PartitionKey, Thread> working = new ConcurrentHashMap<>();
    private final Map<PartitionKey, LogRestore> attempts = new ConcurrentHashMap<>();
    private final Map<PartitionKey, Failed> failed = new ConcurrentHashMap<>();
    private final ReentrantLock loading = new ReentrantLock();
    private volatile @Nullable RestorePlan plan;

    /** Starts no work. {@code wake} requests the next pass. */
    public LogRestores(BackupContext parts, Runnable wake) {
        this.parts = parts;
        this.cluster = parts.cluster();
        this.archives = parts.archives();
        this.wake = wake;
    }

    /** Starts restoring more partitions, and returns whether a restore is running. */
    public boolean pass() {
        ClusterImage image = cluster.image();
        Optional<RestoreBackup> running = BackupsImage.of(image).runningRestore();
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
                && (last == null || last.retryAt().passed());
    }

    private List<Led> led(ClusterImage image, UUID restore) {
        return image.copies().ownedBy(restore).stream()
                .flatMap(copy -> image.topic(copy.topic()).stream()
                        .flatMap(topic -> led(topic, copy.sourceTopic().orElseThrow()).stream()))
                .toList();
    }

    private List<Led> led(ClusterImage.Topic topic, UUID storedTopic) {
        List<Led> all = new ArrayList<>();
        for (int number = 0; number < topic.partitionCount(); number++) {
            PartitionKey key = new PartitionKey(topic.id(), number);
            if (cluster.kernel().hosted().find(key).orElse(null) instanceof TopicLog partition
                    && partition.replica().isLeaderReady()
                    && partition.replica().hasBegun()) {
                all.add(new Led(key, partition, storedTopic));
            }
        }
        return all;
    }

    private void restore(RestoreBackup request, Led led) {
        try {
            Manifest.Topic topic = planOf(request).topics().stream()
                    .filter(each -> each.id().equals(led.storedTopic()))
                    .findFirst()
                    .orElseThrow();
            LogRestore attempt =
                    new LogRestore(parts, request, led.key(), led.partition(), () -> failed.remove(led.key()));
            attempts.put(led.key(), attempt);
            attempt.run(topic.logs().get(led.key().partition()));
            failed.remove(led.key());
        } catch (RuntimeException e) {
            Problem problem = Problem.of(e, cluster.kernel().failures());
            failed.put(
                    led.key(),
                    new Failed(problem, Deadline.in(problem.needsOperator() ? AFTER_REFUSAL : AFTER_FAILURE)));
        } catch (InterruptedException _) {
            // The broker is shutting down.
        } finally {
            attempts.remove(led.key());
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

    /** See {@link DescribeRestoredLogs}. */
    public DescribeRestoredLogs.Result describe(DescribeRestoredLogs request) throws InterruptedException {
        ClusterImage image = cluster.image();
        List<DescribeRestoredLogs.Log> logs = new ArrayList<>(describeReplaced(image));
        led(image, request.restore()).forEach(led -> logs.add(describeRestored(led)));
        return new DescribeRestoredLogs.Result(logs);
    }

    /** A committed promotion is never undone, so the response needs no proof of leadership. */
    private DescribeRestoredLogs.Log describeRestored(Led led) {
        Optional<CopyHistory.Seal> promotion = led.partition().copy().promotion();
        Problem problem = Optional.ofNullable(failed.get(led.key()))
                .filter(_ -> promotion.isEmpty())
                .map(Failed::problem)
                .orElse(Problem.NONE);
        return new DescribeRestoredLogs.Log(
                led.key().topic(),
                led.key().partition(),
                led.partition().reader().highWatermark(),
                promotion.isPresent(),
                problem.text(),
                problem.needsOperator(),
                promotion.map(CopyHistory.Seal::abortedTransactions).orElse(0),
                Optional.ofNullable(attempts.get(led.key())).flatMap(LogRestore::gap));
    }

    /**
     * A topic is deleted based on this response, and a deposed leader would miss the newest records, so each leader proves its leadership.
     */
    private List<DescribeRestoredLogs.Log> describeReplaced(ClusterImage image) throws InterruptedException {
        List<Led> frozen = image.topics().values().stream()
                .filter(topic ->
                        BackupsImage.of(image).replaces(topic.name()) && !BackupsImage.isRestoring(image, topic.id()))
                .flatMap(topic -> led(topic, topic.id()).stream())
                .toList();
        for (CompletableFuture<?> proof : frozen.stream()
                .map(led -> led.partition().replica().readBarrier())
                .toList()) {
            var _ = cluster.committed(proof.thenApply(_ -> true));
        }
        return frozen.stream()
                .map(led -> new DescribeRestoredLogs.Log(
                        led.key().topic(),
                        led.key().partition(),
                        led.partition().replica().log().bounds().endOffset(),
                        !led.partition().copy().hasOpenTransaction(),
                        "",
                        false,
                        0,
                        Optional.empty()))
                .toList();
    }

    /** Interrupts the running work. */
    public void stop() {
        working.values().forEach(Thread::interrupt);
    }
}
