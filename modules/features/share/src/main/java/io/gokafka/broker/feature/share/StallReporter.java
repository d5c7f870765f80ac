package io.gokafka.broker.feature.share;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.common.request.ReportStalledPartitions;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Finds queues with unfinished records that no member is fetching, and reports them to their group coordinators. A stalled member keeps
 * sending heartbeats, so its session does not expire. {@link ProgressWatch} covers the queues that are not loaded.
 *
 * <p>Threading: one worker calls {@link #check}, which blocks. Each report gets a virtual thread.
 */
final class StallReporter {
    static final Duration INTERVAL = Duration.ofMillis(500);

    /** Allows for the next check, the report, and the next member's first fetch. */
    private static final Duration MARGIN = Duration.ofSeconds(2);

    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final int MAX_REPORTS = 32;
    private static final Logger LOG = System.getLogger(StallReporter.class.getName());

    private final ShareServices services;
    private final ShareQueues queues;
    private final Semaphore reports = new Semaphore(MAX_REPORTS);

    /** The recently reported queues, each with the time when it may be reported again. */
    private final Map<ShareState.Key, Long> reported = new ConcurrentHashMap<>();

    StallReporter(ShareServices services, ShareQueues queues) {
        this.services = services;
        this.queues = queues;
    }

    /**
     * As long as possible, so that slow members keep their partitions, but another member must have the partition when the locks expire.
     */
    private static Duration timeout(ShareGroupConfig config) {
        Duration latest =
                config.recordLockDuration().minus(config.heartbeatInterval()).minus(MARGIN);
        Duration half = config.recordLockDuration().dividedBy(2);
        return latest.compareTo(half) > 0 ? latest : half;
    }

    void check() throws InterruptedException {
        reported.values().removeIf(services.clock()::isPast);
        Map<String, List<ShareState.Key>> byGroup = new LinkedHashMap<>();
        for (ShareQueue queue : queues.all()) {
            if (!reported.containsKey(queue.key()) && isStalled(queue)) {
                reported.put(
                        queue.key(), services.clock().deadline(queue.config().heartbeatInterval()));
                byGroup.computeIfAbsent(queue.key().group(), _ -> new ArrayList<>())
                        .add(queue.key());
            }
        }
        for (Map.Entry<String, List<ShareState.Key>> group : byGroup.entrySet()) {
            reports.acquire();
            Thread.ofVirtual().name("share-stall-report").start(() -> report(group.getKey(), group.getValue()));
        }
    }

    /** Locked records count too, because they need a member as soon as their locks expire. */
    private static boolean isStalled(ShareQueue queue) {
        return queue.nanosUnused() >= timeout(queue.config()).toNanos()
                && (queue.inspect(SharePartition::locked) > 0 || queue.nanosUntilWork() == 0)
                && queue.isOpen();
    }

    private void report(String group, List<ShareState.Key> keys) {
        try {
            List<TopicPartition> partitions = keys.stream()
                    .flatMap(key -> services.image().topic(key.topicId()).stream()
                            .map(topic -> new TopicPartition(topic.name(), key.partition())))
                    .toList();
            var _ = services.calls().askGroupOnce(group, new ReportStalledPartitions(group, partitions), TIMEOUT);
        } catch (RequestException | InterruptedException e) {
            keys.forEach(reported::remove);
            LOG.log(Level.DEBUG, "Failed to report stalled share partitions; will retry: {0}", e.getMessage());
        } finally {
            reports.release();
        }
    }
}
