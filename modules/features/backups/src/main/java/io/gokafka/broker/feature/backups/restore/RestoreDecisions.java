package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.request.CancelRestore;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.request.ResumeRetention;
import io.gokafka.broker.feature.backups.create.BackupSchedule;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.RestoreSet;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.metadata.SkippedOffsets;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.UsedOffsets;
import io.gokafka.broker.metadata.decision.DeletionGuards;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.request.DescribeRestoredLogs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Decides the metadata changes that start and end a restore. Pure. Rejections are {@link RequestException}s. */
public final class RestoreDecisions {

    private RestoreDecisions() {}

    /** The restore with this ID, in any stage. */
    static Optional<RestoreSet> known(ClusterImage image, UUID id) {
        return BackupsImage.of(image)
                .restore()
                .filter(restore -> restore.request().id().equals(id));
    }

    static void checkMayBegin(ClusterImage image, UUID id) {
        BackupsImage.of(image).runningRestore().ifPresent(other -> {
            throw invalid("the restore of backup " + other.backup()
                    + " is still running: wait for it to finish, or run 'gokafka backups cancel-restore'");
        });
        if (image.hasOwner(id)) {
            throw invalid("the restore ID is already used by a link: choose a random ID");
        }
    }

    static List<ClusterRecord> begin(ClusterImage image, RestoreBackup request) {
        if (known(image, request.id()).isPresent()) {
            return List.of();
        }
        checkMayBegin(image, request.id());
        return List.of(new RestoreSet(request, DescribeBackups.Stage.RUNNING, List.of()));
    }

    /** Updates a restore unless it has ended. */
    private static List<ClusterRecord> update(ClusterImage image, UUID id, UnaryOperator<RestoreSet> change) {
        return known(image, id)
                .filter(_ -> BackupsImage.of(image).isRunning(id))
                .<List<ClusterRecord>>map(restore -> List.of(change.apply(restore)))
                .orElse(List.of());
    }

    /** Adds the notes that the restore does not have yet. */
    static List<ClusterRecord> note(ClusterImage image, UUID id, List<String> notes) {
        return update(
                image,
                id,
                restore -> new RestoreSet(
                        restore.request(),
                        restore.stage(),
                        Notes.bounded(
                                Stream.concat(restore.notes().stream(), notes.stream())
                                        .distinct()
                                        .toList(),
                                "See the broker logs for the full list."),
                        restore.replaced(),
                        restore.skipped()));
    }

    /** Blocks clients from the named topics. */
    static List<ClusterRecord> freeze(ClusterImage image, UUID id, Collection<String> names) {
        return update(image, id, restore -> {
            Set<String> replaced = new HashSet<>(restore.replaced());
            replaced.addAll(names);
            return new RestoreSet(restore.request(), restore.stage(), restore.notes(), replaced, restore.skipped());
        });
    }

    /** Deletes frozen topics, given their end offsets by topic ID. Does nothing if any of them has changed since it was backed up. */
    static List<ClusterRecord> deleteReplaced(
            ClusterImage image,
            UUID id,
            List<ClusterImage.Topic> topics,
            Map<UUID, List<Long>> ends,
            List<String> notes) {
        boolean areSame = topics.stream()
                .allMatch(topic -> image.topic(topic.id())
                        .filter(now -> now.partitionCount() == topic.partitionCount())
                        .isPresent());
        if (!areSame || !BackupsImage.of(image).isRunning(id)) {
            return List.of();
        }
        topics.forEach(topic ->
                DeletionGuards.checkTopic(image, image.topic(topic.id()).orElseThrow()));
        List<ClusterRecord> changes = new ArrayList<>(update(
                image,
                id,
                restore -> new RestoreSet(
                        restore.request(),
                        restore.stage(),
                        Stream.concat(restore.notes().stream(), notes.stream()).toList(),
                        restore.replaced(),
                        restore.skipped())));
        for (ClusterImage.Topic topic : topics) {
            changes.addAll(UsedOffsets.onDeletion(image, topic, Objects.requireNonNull(ends.get(topic.id()))));
            changes.add(new ClusterRecord.TopicDeleted(topic.id()));
        }
        return List.copyOf(changes);
    }

    /** Lets partition leaders skip the gaps that they reported. */
    static List<ClusterRecord> skip(ClusterImage image, UUID id, Collection<DescribeRestoredLogs.Log> logs) {
        return update(image, id, restore -> {
            List<SkippedOffsets> skipped = new ArrayList<>(restore.skipped());
            logs.forEach(log -> log.gap()
                    .ifPresent(gap -> Gaps.add(skipped, new PartitionKey(log.topicId(), log.partition()), gap)));
            return new RestoreSet(restore.request(), restore.stage(), restore.notes(), restore.replaced(), skipped);
        });
    }

    /**
     * Does nothing if a topic was deleted after it was found complete.
     *
     * @param whole the topics' IDs in this cluster
     * @param hasSchedule whether to request a backup. The last one does not have the restored topics, but would count as good for an
     *     interval
     */
    static List<ClusterRecord> finish(
            ClusterImage image,
            RestoreBackup request,
            Collection<UUID> whole,
            List<String> notes,
            boolean hasSchedule) {
        if (!BackupsImage.of(image).isRunning(request.id())
                || !whole.stream().allMatch(topic -> BackupsImage.isRestoring(image, topic))) {
            return List.of();
        }
        List<ClusterRecord> changes = new ArrayList<>(List.of(
                new ClusterRecord.RetentionPaused(whole.stream().sorted().toList(), true),
                new ClusterRecord.OwnerDeleted(request.id()),
                new RestoreSet(request, DescribeBackups.Stage.DONE, notes)));
        if (hasSchedule) {
            changes.add(BackupSchedule.asked(BackupsImage.of(image).made(), false));
        }
        return List.copyOf(changes);
    }

    /** See {@link CancelRestore}. The notes are kept, because they name the backups of the replaced topics. */
    public static List<ClusterRecord> cancel(ClusterImage image, UUID id) {
        RestoreSet restore = known(image, id).orElseThrow(() -> invalid("restore " + id + " does not exist"));
        return switch (restore.stage()) {
            case CANCELLED -> List.of();
            case DONE ->
                throw invalid("the restore has already finished: delete its topics with 'gokafka topics delete'");
            case RUNNING -> {
                List<ClusterRecord> changes = new ArrayList<>();
                image.copies().ownedBy(id).forEach(copy -> changes.add(new ClusterRecord.TopicDeleted(copy.topic())));
                changes.add(new ClusterRecord.OwnerDeleted(id));
                changes.add(new RestoreSet(restore.request(), DescribeBackups.Stage.CANCELLED, restore.notes()));
                yield changes;
            }
        };
    }

    /** The topics that a {@link ResumeRetention} affects, by name. */
    public static List<ClusterImage.Topic> paused(ClusterImage image, List<String> names) {
        names.stream().filter(name -> image.topic(name).isEmpty()).findFirst().ifPresent(name -> {
            throw invalid("topic '" + Printable.text(name)
                    + "' does not exist; run 'gokafka backups status' to list topics with paused retention");
        });
        Set<String> wanted = Set.copyOf(names);
        return image.topics().values().stream()
                .filter(topic -> image.pausedRetention().contains(topic.id()))
                .filter(topic -> wanted.isEmpty() || wanted.contains(topic.name()))
                .toList();
    }

    static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_REQUEST, message);
    }
}
