package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.broker.feature.backups.create.BackupSchedule;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.UploadedBackup;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.text.TwoReplicas;
import io.gokafka.broker.topic.Tiering;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Notes how the topics of a restore differ from those of the backup. Pure. */
record PlanNotes(RestorePlan plan, ClusterImage image, BackupSchedule schedule) {
    void addTo(Notes notes) {
        if (plan.topics().isEmpty()) {
            notes.add(
                    "No topics to restore from backup " + plan.request().backup() + " in "
                            + plan.request().store()
                            + ". Run 'gokafka backups list' to see other backups, or use --from to read another cluster's store.");
        }
        if (UploadedBackup.isMeant(plan.request().backup())) {
            notes.add(
                    "Each tiered partition ends at its last upload, so transactions may be only partially restored. "
                            + UploadedBackup.storedBackupOf(plan.request().backup())
                                    .map(id -> "Other topics, group offsets and schemas come from backup " + id + ".")
                                    .orElse(
                                            "The store has no backup, so other topics, groups, schemas and users are not restored."));
        }
        plan.omissions().forEach(omission -> notes.add("The backup is partial", RestorePlan.text(omission)));
        if (plan.isWhole()) {
            plan.manifest().excluded().forEach(name -> notes.add("Topics excluded from the backup", name));
        }
        plan.request().excludedTopics().forEach(name -> notes.add("Topics skipped with --exclude-topics", name));
        twoReplicas().ifPresent(notes::add);
        plan.topics().forEach(topic -> addTopic(topic, notes));
        if (!plan.topics().isEmpty()
                && !schedule.store().isEmpty()
                && !schedule.interval().isPositive()) {
            notes.add(
                    "No backup will run after the restore because backup-interval is not set. Run 'gokafka backups create'.");
        }
    }

    private void addTopic(Manifest.Topic topic, Notes notes) {
        String name = plan.nameOf(topic);
        if (name.equals(topic.name()) && !knowsEnds(topic)) {
            notes.add(
                    "This cluster does not know where these topics ended, so new records may reuse offsets written after the backup."
                            + " Restart their consumers and discard checkpoints newer than the backup",
                    name);
        }
        int factor = plan.factorOf(topic);
        if (factor != topic.replicationFactor()) {
            notes.add(
                    "These topics get replication factor " + factor + " instead of " + topic.replicationFactor(), name);
        }
        int replicas = plan.replicasOf(topic, image);
        if (replicas < factor) {
            notes.add("These topics have " + replicas + " of " + factor + " replicas until more brokers join", name);
        }
        Map<String, String> configs =
                plan.creation(topic, image, !schedule.store().isEmpty()).configs();
        if (Tiering.isOnIn(topic.configs()) && !Tiering.isOnIn(configs)) {
            notes.add("These topics are no longer tiered because this cluster has no object-store", name);
        }
        new TreeMap<>(topic.configs()).forEach((key, value) -> {
            if (!configs.containsKey(key) && !key.equals(Tiering.ENABLE)) {
                notes.add(
                        "These topics are restored without " + key + "=" + value
                                + ", which conflicts with their retention",
                        name);
            }
        });
        if (ScheduledRecords.targetOf(configs).isPresent()) {
            notes.add(
                    name.equals(topic.name())
                            ? "These schedule topics start delivering due records after 'gokafka backups resume-retention'"
                            : "These schedule topics are set to schedule.paused=true because the original topic delivers the same records",
                    name);
        }
        new TreeMap<>(configs).forEach((key, value) -> {
            if (!topic.configs().containsKey(key) && !key.equals(ScheduledRecords.PAUSED)) {
                notes.add(
                        "These topics get an explicit " + key + "=" + value
                                + " because this cluster has a different default",
                        name);
            }
        });
    }

    /**
     * A topic that still exists reports its end offsets when it is replaced. Remembered offsets below the backup's belong to another topic.
     */
    private boolean knowsEnds(Manifest.Topic topic) {
        return image.level().includes(FeatureLevel.REMOVALS)
                && (image.topic(topic.id()).isPresent()
                        || (image.deletedTopics().contains(topic.id())
                                && IntStream.range(0, topic.logs().size())
                                        .allMatch(partition -> image.usedOffsets()
                                                        .end(topic.name(), partition)
                                                >= topic.logs().get(partition).end())));
    }

    private Optional<String> twoReplicas() {
        List<Manifest.Topic> pairs = plan.topics().stream()
                .filter(topic -> plan.replicasOf(topic, image) == 2)
                .toList();
        return pairs.stream()
                .min(Comparator.comparing(plan::nameOf))
                .map(first -> "Topic " + plan.nameOf(first) + " has two replicas. "
                        + TwoReplicas.advice(plan.nameOf(first), plan.factorOf(first), RestorePlan.brokers(image))
                        + (pairs.size() == 1
                                ? ""
                                : " In total, " + pairs.size()
                                        + " restored topics have two replicas; see 'gokafka topics list'."));
    }
}
