package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.feature.backups.create.BackupContext;
import io.gokafka.broker.feature.backups.create.BackupSchedule;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.BackupsSet;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.BackupId;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.common.request.DescribeRestoredLogs;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Removes the existing topics that a restore replaces, without losing any of their records.
 *
 * <ol>
 *   <li>The metadata freezes the names, so that clients wait and cannot create topics with them.
 *   <li>Open transactions finish, and a backup saves the records.
 *   <li>The topics are deleted once their leaders confirm that no log has grown beyond that backup.
 * </ol>
 *
 * <p>Not thread-safe; used for one restore, on the metadata leader. The next leader works out the current step from the metadata and the
 * logs.
 */
final class Replacement {
    private static final Duration MAX_PAUSE = Duration.ofHours(1);

    private final BackupContext parts;
    private final ClusterCaller cluster;
    private final RestorePlan plan;
    private Deadline nextBackup = Deadline.in(Duration.ZERO);

    /** Doubles after each backup, because each one may add a manifest to the store. */
    private Duration pause = Duration.ofSeconds(5);

    Replacement(BackupContext parts, RestorePlan plan) {
        this.parts = parts;
        this.cluster = parts.cluster();
        this.plan = plan;
    }

    /** The existing topics whose names the restore needs. */
    static List<ClusterImage.Topic> existing(RestorePlan plan, ClusterImage image) {
        return plan.topics().stream()
                .flatMap(topic -> image.topic(plan.nameOf(topic)).stream())
                .filter(topic -> !topic.isInternal() && !BackupsImage.isRestoring(image, topic.id()))
                .toList();
    }

    /** Returns if the names are free, and otherwise throws a {@link RequestException} that says what the restore is waiting for. */
    void run() throws InterruptedException {
        List<ClusterImage.Topic> topics = existing(plan, cluster.image());
        if (topics.isEmpty()) {
            return;
        }
        UUID id = plan.request().id();
        List<String> names = topics.stream().map(ClusterImage.Topic::name).toList();
        if (!names.stream().allMatch(BackupsImage.of(cluster.image())::replaces)) {
            cluster.change(image -> RestoreDecisions.freeze(image, id, names));
        }
        BackupsSet made = BackupsImage.of(cluster.image()).made();
        if (made.askedTicket() > made.answeredTicket()) {
            throw saving(topics.getFirst());
        }
        Map<UUID, List<Long>> allEnds = askEnds(topics);
        Optional<Manifest> last = lastBackup();
        Notes notes = new Notes();
        for (ClusterImage.Topic topic : topics) {
            List<Long> ends = Objects.requireNonNull(allEnds.get(topic.id()));
            if (ends.stream().allMatch(end -> end == 0)) {
                notes.add("These topics were empty before they were replaced", topic.name());
            } else if (last.isPresent() && hasSaved(last.get(), topic, ends)) {
                String backup = last.get().summary().id();
                notes.add(
                        "The records of the replaced topics now exist only in backup " + backup
                                + ". To recover them before it expires, run 'gokafka backups restore " + backup
                                + " --topics NAME --as NAME-replaced' for",
                        topic.name());
            } else {
                throw askForBackup(topic, made);
            }
        }
        if (!askEnds(topics).equals(allEnds)) { // the store may have been slow
            throw saving(topics.getFirst());
        }
        cluster.change(image -> RestoreDecisions.deleteReplaced(image, id, topics, allEnds, notes.all()));
        cluster.audit(
                "restore of backup " + plan.request().backup(),
                Right.cluster(Operation.ALTER),
                DeleteTopic.class,
                topics.stream()
                        .filter(topic -> cluster.image().topic(topic.id()).isEmpty())
                        .map(topic -> "topic " + topic.name()));
    }

    /** The newest backup may be partial because of other topics. */
    private Optional<Manifest> lastBackup() throws InterruptedException {
        Archive own = parts.archives().own();
        List<BackupId> ids = own.ids();
        return ids.isEmpty()
                ? Optional.empty()
                : Optional.of(own.remembered(ids.getLast().toString()));
    }

    /** The log end offsets, by topic ID. */
    private Map<UUID, List<Long>> askEnds(List<ClusterImage.Topic> topics) throws InterruptedException {
        Map<PartitionKey, DescribeRestoredLogs.Log> logs =
                RestorePoll.askLeaders(cluster, plan.request().id());
        return topics.stream().collect(Collectors.toMap(ClusterImage.Topic::id, topic -> ends(topic, logs)));
    }

    /**
     * A leader responds only once its broker knows about the freeze. A transaction that commits after the backup would appear aborted in
     * it.
     */
    private static List<Long> ends(ClusterImage.Topic topic, Map<PartitionKey, DescribeRestoredLogs.Log> logs) {
        List<Long> ends = new ArrayList<>();
        for (int number = 0; number < topic.partitionCount(); number++) {
            DescribeRestoredLogs.Log log = logs.get(new PartitionKey(topic.id(), number));
            if (log == null || !log.isWhole()) {
                throw new RequestException(
                        ErrorCode.UNAVAILABLE,
                        "existing partition " + topic.name() + "-" + number
                                + (log == null ? " has no leader" : " has an open transaction"));
            }
            ends.add(log.end());
        }
        return ends;
    }

    private boolean hasSaved(Manifest manifest, ClusterImage.Topic topic, List<Long> ends) throws InterruptedException {
        Optional<Manifest.Topic> saved = manifest.topics().stream()
                .filter(each -> each.id().equals(topic.id())
                        && each.logs().stream().map(Manifest.Log::end).toList().equals(ends))
                .findFirst();
        if (saved.isEmpty()
                || manifest.omissions().stream()
                        .anyMatch(omission -> omission.topic().equals(topic.name()))) {
            return false;
        }
        if (!parts.archives().own().tree().missing(saved.get()).isEmpty()) {
            throw RestoreDecisions.invalid("the store is missing objects for existing topic '" + topic.name()
                    + "': run 'gokafka backups create --full'");
        }
        return true;
    }

    /** Returns what the restore is waiting for. */
    private RequestException askForBackup(ClusterImage.Topic topic, BackupsSet made) throws InterruptedException {
        if (nextBackup.passed()) {
            cluster.change(
                    image -> List.of(BackupSchedule.asked(BackupsImage.of(image).made(), false)));
            nextBackup = Deadline.in(pause);
            pause = Collections.min(List.of(pause.multipliedBy(2), MAX_PAUSE));
            return saving(topic);
        }
        String problem = made.problem();
        return problem.isEmpty()
                ? saving(topic)
                : RestoreDecisions.invalid("could not back up existing topic '" + topic.name()
                        + "'. Delete the topic to discard its records, or fix the cause: " + problem);
    }

    private static RequestException saving(ClusterImage.Topic topic) {
        return new RequestException(ErrorCode.UNAVAILABLE, "backing up existing topic '" + topic.name() + "'");
    }
}
