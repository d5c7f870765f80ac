package io.gokafka.broker.feature.share;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.feature.contract.ShareGroups;
import io.gokafka.common.request.ListShareStates;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Finds stalled partitions from the stored states of the share groups that this broker coordinates. {@link StallReporter} misses some,
 * because a partition's leader only knows a group after a fetch in its term, and forgets idle groups.
 *
 * <p>Threading: one worker calls {@link #check}, which blocks. Each group is checked on a virtual thread, one at a time per group.
 */
final class ProgressWatch {
    static final Duration INTERVAL = Duration.ofSeconds(1);

    /** With the default lock duration, a group is checked every 2 s. */
    private static final int CHECKS_PER_LOCK = 16;

    private static final int MAX_CHECKS = 32;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Logger LOG = System.getLogger(ProgressWatch.class.getName());

    private record Watched(GroupProgress progress, Thread lastCheck, long nextCheck) {}

    private final ShareServices services;
    private final ShareGroups groups;
    private final QueueMeter meter;
    private final Semaphore checks = new Semaphore(MAX_CHECKS);
    private final Map<String, Watched> watched = new HashMap<>();

    ProgressWatch(ShareServices services, ShareGroups groups, QueueMeter meter) {
        this.services = services;
        this.groups = groups;
        this.meter = meter;
    }

    void check() throws InterruptedException {
        // The first fetch of any member creates the internal topic.
        if (!services.kernel().router().isOpen()
                || services.image().topic(ShareCoordinator.TOPIC).isEmpty()) {
            return;
        }
        try {
            Map<String, List<String>> topics = services.kernel().caller().await(groups.sharedTopics(), TIMEOUT);
            watched.keySet().retainAll(topics.keySet());
            for (Map.Entry<String, List<String>> group : topics.entrySet()) {
                startIfDue(group.getKey(), group.getValue());
            }
        } catch (RequestException e) {
            LOG.log(Level.DEBUG, "Failed to list share groups; will retry: {0}", e.getMessage());
        }
    }

    private void startIfDue(String group, List<String> topics) throws InterruptedException {
        Watched known = watched.get(group);
        if (known != null && (known.lastCheck.isAlive() || !services.clock().isPast(known.nextCheck))) {
            return;
        }
        GroupProgress progress = known == null ? new GroupProgress() : known.progress;
        ShareGroupConfig config = services.settings().configOf(services.image(), group);
        long nextCheck = services.clock().deadline(config.recordLockDuration().dividedBy(CHECKS_PER_LOCK));
        checks.acquire();
        Thread look = Thread.ofVirtual().name("share-progress-look").start(() -> {
            try {
                checkGroup(group, topics, progress, config);
            } catch (RequestException | InterruptedException e) {
                LOG.log(Level.DEBUG, "Failed to read share group progress; will retry: {0}", e.getMessage());
            } finally {
                checks.release();
            }
        });
        watched.put(group, new Watched(progress, look, nextCheck));
    }

    private void checkGroup(String group, List<String> topics, GroupProgress progress, ShareGroupConfig config)
            throws InterruptedException {
        Map<TopicPartition, Optional<ShareState>> states = states(group, topics);
        List<ShareState> unchanged = states.entrySet().stream()
                .flatMap(each -> each.getValue().filter(state -> progress.isUnchanged(each.getKey(), state)).stream())
                .toList();
        List<TopicPartition> stalled = progress.check(states, meter.stats(unchanged), services.now(config));
        if (!stalled.isEmpty()) {
            services.kernel().caller().await(groups.reportStalled(group, stalled), TIMEOUT);
        }
    }

    /** All partitions of the topics, each with the group's confirmed state. */
    private Map<TopicPartition, Optional<ShareState>> states(String group, List<String> topics)
            throws InterruptedException {
        Map<ShareState.Key, ShareState> stored = new HashMap<>();
        services.calls()
                .askStateOnce(group, new ListShareStates(group), TIMEOUT)
                .states()
                .forEach(state -> stored.put(state.key(), state));
        Map<TopicPartition, Optional<ShareState>> states = new LinkedHashMap<>();
        for (String name : topics) {
            services.image().topic(name).ifPresent(topic -> {
                for (int i = 0; i < topic.partitionCount(); i++) {
                    states.put(
                            new TopicPartition(name, i),
                            Optional.ofNullable(stored.get(ShareServices.key(group, topic, i))));
                }
            });
        }
        return states;
    }
}
