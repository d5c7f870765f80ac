package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.broker.feature.backups.create.BackupContext;
import io.gokafka.broker.feature.backups.create.BackupSchedule;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.Problem;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.common.request.DescribeRestoredLogs;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Drives the running restore while this broker leads the metadata.
 *
 * <p>Threading: one worker calls {@link #pass}; {@link #progress} is thread-safe.
 */
public final class RestoreJob {
    private static final System.Logger LOG = System.getLogger(RestoreJob.class.getName());
    private static final DescribeBackups.Progress UNKNOWN = Problem.NONE.at(0, 0);

    /** The topics whose state was imported, and notes on what was left out. */
    private record Imported(Map<UUID, UUID> topics, List<String> notes) {}

    private record Seen(UUID restore, DescribeBackups.Progress progress) {}

    private record Run(RestorePlan plan, Replacement replacement, SourceHold hold, RunningGroups groups) {}

    private final BackupContext parts;
    private final ClusterCaller cluster;
    private final BackupSchedule schedule;
    private volatile @Nullable Seen seen;
    private @Nullable Run run;
    private @Nullable Imported imported;
    private long rounds;

    /** Creates the job without starting it. */
    public RestoreJob(BackupContext parts, BackupSchedule schedule) {
        this.parts = parts;
        this.cluster = parts.cluster();
        this.schedule = schedule;
    }

    /** A restore's progress as of the last pass. */
    public DescribeBackups.Progress progress(UUID restore) {
        Seen last = seen;
        return last != null && last.restore().equals(restore) ? last.progress() : UNKNOWN;
    }

    /** Takes the steps that are possible now, and returns whether the next pass should follow soon. */
    public boolean pass() throws InterruptedException {
        Optional<RestoreBackup> running =
                BackupsImage.of(cluster.image()).runningRestore().filter(_ -> cluster.leads());
        if (running.isEmpty()) {
            endRun();
            seen = null;
            return false;
        }
        RestoreBackup request = running.get();
        DescribeBackups.Progress before = progress(request.id());
        DescribeBackups.Progress now;
        try {
            now = advance(runOf(request));
        } catch (RuntimeException e) {
            now = Problem.of(e, cluster.kernel().failures()).at(before.bytes(), before.totalBytes());
        }
        seen = new Seen(request.id(), now);
        if (now.needsOperator() && !now.problem().equals(before.problem())) {
            LOG.log(Level.WARNING, "Restore of backup {0} is blocked: {1}", request.backup(), now.problem());
        }
        return !now.needsOperator();
    }

    private Run runOf(RestoreBackup request) throws InterruptedException {
        Run known = run;
        if (known == null || !known.plan().request().equals(request)) {
            endRun();
            RestorePlan plan =
                    RestorePlan.of(request, parts.archives().of(request.store()).remembered(request.backup()));
            known = new Run(
                    plan,
                    new Replacement(parts, plan),
                    new SourceHold(parts, request),
                    new RunningGroups(cluster, plan));
            run = known;
        }
        return known;
    }

    /** If the restore is still running, its hold stays in place for the next leader. */
    private void endRun() throws InterruptedException {
        Run ended = run;
        run = null;
        imported = null;
        if (ended != null
                && !BackupsImage.of(cluster.image())
                        .isRunning(ended.plan().request().id())) {
            ended.hold().release();
        }
    }

    private DescribeBackups.Progress advance(Run running) throws InterruptedException {
        RestorePlan current = running.plan();
        UUID id = current.request().id();
        running.hold().renew();
        if (current.request().replaces()) {
            running.groups().findEarly();
            running.replacement().run();
        }
        Map<UUID, UUID> created = createTopics(current);
        Imported state = imported;
        if (state == null || !state.topics().equals(created)) {
            Notes notes = new Notes();
            new StateImport(cluster, parts.states(), current, running.groups(), notes).run(created, ++rounds);
            state = new Imported(created, notes.all());
            imported = state;
            running.groups().beginWait();
        }
        Map<PartitionKey, DescribeRestoredLogs.Log> logs = RestorePoll.askLeaders(cluster, id);
        if (logs.values().stream().anyMatch(log -> log.gap().isPresent())) {
            cluster.change(image -> RestoreDecisions.skip(image, id, logs.values()));
        }
        RestorePoll poll = RestorePoll.of(current, created, logs);
        if (poll.isWhole() && running.groups().haveGivenUpPositions()) {
            finish(current, state, logs.values());
        }
        return poll.problem().at(poll.bytes(), current.bytes());
    }

    private void finish(RestorePlan current, Imported state, Collection<DescribeRestoredLogs.Log> logs)
            throws InterruptedException {
        RestoreBackup request = current.request();
        List<String> all = notes(current, state, logs);
        all.forEach(note -> LOG.log(Level.INFO, "Restore of backup {0}: {1}", request.backup(), note));
        List<String> kept =
                Notes.bounded(all, "See the log of broker " + cluster.kernel().self() + " for the full list.");
        cluster.change(image -> RestoreDecisions.finish(
                image,
                request,
                state.topics().values(),
                kept,
                schedule.interval().isPositive()));
        LOG.log(Level.INFO, "Restore of backup {0} complete", request.backup());
    }

    /** How the result differs from the backup, starting with the records. */
    private List<String> notes(RestorePlan current, Imported state, Collection<DescribeRestoredLogs.Log> logs)
            throws InterruptedException {
        ClusterImage image = cluster.confirmedImage();
        Map<UUID, Manifest.Topic> byIdHere = new HashMap<>();
        current.topics().forEach(topic -> byIdHere.put(state.topics().get(topic.id()), topic));
        Notes notes = new Notes();
        RestoreDecisions.known(image, current.request().id()).ifPresent(restore -> {
            restore.notes().forEach(notes::add);
            restore.skipped()
                    .forEach(range -> Optional.ofNullable(
                                    byIdHere.get(range.partition().topic()))
                            .ifPresent(topic -> Gaps.note(current, topic, range, notes)));
        });
        logs.stream()
                .filter(log -> log.abortedTransactions() > 0)
                .forEach(log -> notes.add(
                        "Transactions aborted because they were open at the time of the backup",
                        log.abortedTransactions() + " in " + image.topicNames().get(log.topicId()) + "-"
                                + log.partition()));
        new PlanNotes(current, image, schedule).addTo(notes);
        state.notes().forEach(notes::add);
        return notes.all();
    }

    private Map<UUID, UUID> createTopics(RestorePlan current) throws InterruptedException {
        Map<UUID, UUID> created = current.createdIn(cluster.image());
        for (Manifest.Topic topic : current.topics()) {
            if (!created.containsKey(topic.id())) {
                created.put(topic.id(), create(current, topic));
            }
        }
        return created;
    }

    private UUID create(RestorePlan current, Manifest.Topic topic) throws InterruptedException {
        CreateTopic request =
                current.creation(topic, cluster.image(), parts.archives().hasOwn());
        try {
            return cluster.committed(cluster.kernel()
                            .metadata()
                            .createCopyOnFewerBrokers(
                                    request,
                                    current.request().id(),
                                    topic.id(),
                                    topic.logs().stream().map(Manifest.Log::end).toList()))
                    .id();
        } catch (RequestException e) {
            if (e.code() != ErrorCode.TOPIC_EXISTS) {
                throw e;
            }
            // An earlier attempt may have been committed late.
            return Optional.ofNullable(current.createdIn(cluster.image()).get(topic.id()))
                    .orElseThrow(
                            () -> current.request().replaces()
                                    ? new RequestException(
                                            ErrorCode.UNAVAILABLE,
                                            "a client has re-created topic '" + request.name() + "'")
                                    : RestoreDecisions.invalid(
                                            "a client created topic '" + request.name()
                                                    + "' during the restore: stop that client and delete the topic, or cancel the restore and rerun it with --replace"));
        }
    }
}
