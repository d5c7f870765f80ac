package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.request.CancelRestore;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.request.ResumeRetention;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.RestoreSet;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.text.TwoReplicas;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** The changes of the metadata that begin and end a restore. Pure. A refusal is a {@link RequestException}. */
public final class RestoreDecisions {
    private static final int MAX_NOTES = 20;

    private RestoreDecisions() {}

    /** The restore with an id, in any stage. */
    static Optional<RestoreSet> known(ClusterImage image, UUID id) {
        return image.backups()
                .restore()
                .filter(restore -> restore.request().id().equals(id));
    }

    static void checkMayBegin(ClusterImage image, UUID id) {
        image.backups().runningRestore().ifPresent(other -> {
            throw invalid("the restore of backup " + other.backup()
                    + " is still running: wait for its end, or run 'gokafka backups cancel-restore'");
        });
        if (image.links().link(id).isPresent()) {
            throw invalid("a link has the restore's id: choose a random id");
        }
    }

    static List<ClusterRecord> begin(ClusterImage image, RestoreBackup request) {
        if (known(image, request.id()).isPresent()) {
            return List.of();
        }
        checkMayBegin(image, request.id());
        return List.of(new RestoreSet(request, DescribeBackups.Stage.RUNNING, List.of()));
    }

    /** Nothing when a topic was deleted since it was found whole. {@code whole} has the topics' ids in this cluster. */
    static List<ClusterRecord> finish(
            ClusterImage image, RestoreBackup request, Collection<UUID> whole, List<String> notes) {
        if (!image.backups().isRunning(request.id()) || !whole.stream().allMatch(image::isRestoring)) {
            return List.of();
        }
        return List.of(
                new ClusterRecord.RetentionPaused(whole.stream().sorted().toList(), true),
                new ClusterRecord.LinkDeleted(request.id()),
                new RestoreSet(
                        request,
                        DescribeBackups.Stage.DONE,
                        Stream.concat(twoReplicas(image, Set.copyOf(whole)).stream(), notes.stream())
                                .limit(MAX_NOTES)
                                .map(Printable::message)
                                .toList()));
    }

    private static Optional<String> twoReplicas(ClusterImage image, Set<UUID> restored) {
        List<ClusterImage.Topic> pairs = image.topics().values().stream()
                .filter(topic ->
                        restored.contains(topic.id()) && topic.replicas(0).size() == 2)
                .toList();
        return pairs.stream()
                .min(Comparator.comparing(ClusterImage.Topic::name))
                .map(first -> "Topic " + first.name() + " has two replicas. "
                        + TwoReplicas.advice(
                                first.name(), first.placements().getFirst().factor(), RestorePlan.brokers(image))
                        + (pairs.size() == 1
                                ? ""
                                : " In all, " + pairs.size()
                                        + " restored topics have two replicas: see 'gokafka topics list'."));
    }

    /** See {@link CancelRestore}. */
    public static List<ClusterRecord> cancel(ClusterImage image, UUID id) {
        RestoreSet restore = known(image, id).orElseThrow(() -> invalid("there is no restore with the id " + id));
        return switch (restore.stage()) {
            case CANCELLED -> List.of();
            case DONE -> throw invalid("the restore has finished: delete its topics by 'gokafka topics delete'");
            case RUNNING -> {
                List<ClusterRecord> changes = new ArrayList<>();
                image.links().copiesOf(id).forEach(copy -> changes.add(new ClusterRecord.TopicDeleted(copy.topic())));
                changes.add(new ClusterRecord.LinkDeleted(id));
                changes.add(new RestoreSet(restore.request(), DescribeBackups.Stage.CANCELLED, List.of()));
                yield changes;
            }
        };
    }

    /** The topics that a {@link ResumeRetention} changes, by name. */
    public static List<ClusterImage.Topic> paused(ClusterImage image, List<String> names) {
        names.stream().filter(name -> image.topic(name).isEmpty()).findFirst().ifPresent(name -> {
            throw invalid("there is no topic '" + Printable.text(name)
                    + "'; 'gokafka backups status' lists the topics whose retention is paused");
        });
        Set<String> wanted = Set.copyOf(names);
        return image.topics().values().stream()
                .filter(topic -> image.backups().pausedTopics().contains(topic.id()))
                .filter(topic -> wanted.isEmpty() || wanted.contains(topic.name()))
                .toList();
    }

    static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_REQUEST, message);
    }
}
