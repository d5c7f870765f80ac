package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.DescribeRestoredLogs;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.feature.backups.store.Point;
import io.gokafka.broker.feature.backups.store.Problem;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.transfer.PortableStates;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Drives the running restore while this broker leads the metadata.
 *
 * <p>Threading: one worker calls {@link #pass}; {@link #progress} is for any thread.
 */
public final class RestoreJob {
    private static final System.Logger LOG = System.getLogger(RestoreJob.class.getName());
    private static final DescribeBackups.Progress UNKNOWN = Problem.NONE.at(0, 0);

    /** The topics into which the state was imported, and what was left out. */
    private record Imported(Map<UUID, UUID> topics, List<String> notes) {}

    private record Seen(UUID restore, DescribeBackups.Progress progress) {}

    private final ClusterCaller cluster;
    private final PortableStates states;
    private final Archives archives;
    private volatile @Nullable Seen seen;
    private @Nullable RestorePlan plan;
    private @Nullable Imported imported;
    private long rounds;

    /** Starts nothing. */
    public RestoreJob(ClusterCaller cluster, PortableStates states, Archives archives) {
        this.cluster = cluster;
        this.states = states;
        this.archives = archives;
    }

    /** How far a restore was at the last look. */
    public DescribeBackups.Progress progress(UUID restore) {
        Seen last = seen;
        return last != null && last.restore().equals(restore) ? last.progress() : UNKNOWN;
    }

    /** Makes the steps that are possible now. Returns whether the next pass should come soon. */
    public boolean pass() throws InterruptedException {
        Optional<RestoreBackup> running =
                cluster.image().backups().runningRestore().filter(_ -> cluster.leads());
        if (running.isEmpty()) {
            plan = null;
            imported = null;
            seen = null;
            return false;
        }
        RestoreBackup request = running.get();
        DescribeBackups.Progress before = progress(request.id());
        DescribeBackups.Progress now;
        try {
            now = advance(planOf(request));
        } catch (RuntimeException e) {
            now = Problem.of(e, cluster.kernel().failures()).at(before.bytes(), before.totalBytes());
        }
        seen = new Seen(request.id(), now);
        if (now.needsOperator() && !now.problem().equals(before.problem())) {
            LOG.log(Level.WARNING, "the restore of backup {0} waits: {1}", request.backup(), now.problem());
        }
        return !now.needsOperator();
    }

    private RestorePlan planOf(RestoreBackup request) throws InterruptedException {
        RestorePlan known = plan;
        if (known == null || !known.request().equals(request)) {
            imported = null;
            known = RestorePlan.of(request, archives.of(request.store()).remembered(request.backup()));
            plan = known;
        }
        return known;
    }

    private DescribeBackups.Progress advance(RestorePlan current) throws InterruptedException {
        Map<UUID, UUID> created = createTopics(current);
        Imported state = imported;
        if (state == null || !state.topics().equals(created)) {
            state = new Imported(created, new StateImport(cluster, states, current).run(created, ++rounds));
            imported = state;
        }
        RestoreSurvey survey =
                RestoreSurvey.of(current, created, askLeaders(current.request().id()));
        if (survey.isWhole()) {
            List<String> notes = state.notes();
            cluster.change(image -> RestoreDecisions.finish(image, current.request(), created.values(), notes));
            LOG.log(Level.INFO, "backup {0} is restored", current.request().backup());
        }
        return survey.problem().at(survey.bytes(), current.bytes());
    }

    private Map<UUID, UUID> createTopics(RestorePlan current) throws InterruptedException {
        Map<UUID, UUID> created = current.createdIn(cluster.image());
        for (Point.Topic topic : current.topics()) {
            if (!created.containsKey(topic.id())) {
                created.put(topic.id(), create(current, topic));
            }
        }
        return created;
    }

    private UUID create(RestorePlan current, Point.Topic topic) throws InterruptedException {
        CreateTopic request = current.creation(topic, cluster.image(), archives.hasOwn(), false);
        try {
            return cluster.committed(cluster.kernel()
                            .metadata()
                            .createCopy(request, current.request().id(), Optional.of(topic.id())))
                    .id();
        } catch (RequestException e) {
            if (e.code() != ErrorCode.TOPIC_EXISTS) {
                throw e;
            }
            // An earlier attempt may have been committed late.
            return Optional.ofNullable(current.createdIn(cluster.image()).get(topic.id()))
                    .orElseThrow(() -> RestoreDecisions.invalid("a client has created topic '" + request.name()
                            + "' meanwhile: stop that client, and delete the topic"));
        }
    }

    /** A broker that does not answer leaves its partitions unknown. */
    private Map<PartitionKey, DescribeRestoredLogs.Log> askLeaders(UUID restore) throws InterruptedException {
        Map<PartitionKey, DescribeRestoredLogs.Log> logs = new ConcurrentHashMap<>();
        ClusterCaller.forEach(
                cluster.kernel().directory().brokers().stream()
                        .filter(BrokerInfo::alive)
                        .toList(),
                broker -> {
                    try {
                        cluster.ask(broker.id(), new DescribeRestoredLogs(restore))
                                .logs()
                                .forEach(log -> logs.merge(
                                        new PartitionKey(log.topicId(), log.partition()),
                                        log,
                                        (one, other) -> one.isWhole() ? one : other));
                    } catch (RequestException e) {
                        LOG.log(
                                Level.DEBUG,
                                "{0} does not tell of its restored logs: {1}",
                                broker.id(),
                                e.getMessage());
                    }
                });
        return logs;
    }
}
