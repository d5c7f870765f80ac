package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.broker.feature.backups.create.BackupSchedule;
import io.gokafka.broker.feature.backups.store.Point;
import io.gokafka.broker.feature.backups.store.Uploaded;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.text.TwoReplicas;
import io.gokafka.broker.topic.Tiering;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Notes how the topics of a restore differ from those of the backup. Pure. */
record PlanNotes(RestorePlan plan, ClusterImage image, BackupSchedule schedule) {
    void addTo(Notes notes) {
        if (plan.topics().isEmpty()) {
            notes.add(
                    "No topic is restored from backup " + plan.request().backup() + " in "
                            + plan.request().store()
                            + ". 'gokafka backups list' shows the other backups, and --from names the store of another cluster.");
        }
        if (Uploaded.isMeant(plan.request().backup())) {
            notes.add(
                    "Each tiered partition ends with its last upload, so a transaction may be restored in part. "
                            + Uploaded.storedBackupOf(plan.request().backup())
                                    .map(id ->
                                            "The other topics, the groups' positions and the schemas are those of backup "
                                                    + id + ".")
                                    .orElse(
                                            "The store has no backup, so other topics, groups, schemas and users are not restored."));
        }
        plan.lacks().forEach(lack -> notes.add("The backup is partial", RestorePlan.text(lack)));
        if (plan.isWhole()) {
            plan.point().excluded().forEach(name -> notes.add("Topics that were left out of the backup", name));
        }
        plan.request().excludedTopics().forEach(name -> notes.add("Topics that --exclude-topics leaves out", name));
        twoReplicas().ifPresent(notes::add);
        plan.topics().forEach(topic -> addTopic(topic, notes));
        if (!plan.topics().isEmpty()
                && !schedule.store().isEmpty()
                && !schedule.interval().isPositive()) {
            notes.add(
                    "No backup follows the restore, because backup-interval is not set. Run 'gokafka backups create'.");
        }
    }

    private void addTopic(Point.Topic topic, Notes notes) {
        String name = plan.nameOf(topic);
        int factor = plan.factorOf(topic);
        if (factor != topic.replicationFactor()) {
            notes.add(
                    "Topics with the replication factor " + factor + " instead of " + topic.replicationFactor(), name);
        }
        int replicas = plan.replicasOf(topic, image);
        if (replicas < factor) {
            notes.add("Topics with " + replicas + " of " + factor + " replicas until more brokers join", name);
        }
        Map<String, String> configs =
                plan.creation(topic, image, !schedule.store().isEmpty()).configs();
        if (Tiering.isOnIn(topic.configs()) && !Tiering.isOnIn(configs)) {
            notes.add("Topics that are no longer tiered, because this cluster has no object-store", name);
        }
        new TreeMap<>(topic.configs()).forEach((key, value) -> {
            if (!configs.containsKey(key) && !key.equals(Tiering.ENABLE)) {
                notes.add("Topics without " + key + "=" + value + ", which does not fit their retention", name);
            }
        });
        if (ScheduledRecords.targetOf(configs).isPresent()) {
            notes.add(
                    name.equals(topic.name())
                            ? "Schedule topics that deliver their due records after 'gokafka backups resume-retention'"
                            : "Schedule topics with schedule.paused=true, because the original delivers the same records",
                    name);
        }
        new TreeMap<>(configs).forEach((key, value) -> {
            if (!topic.configs().containsKey(key) && !key.equals(ScheduledRecords.PAUSED)) {
                notes.add(
                        "Topics with the added setting " + key + "=" + value
                                + ", because this cluster has another default",
                        name);
            }
        });
    }

    private Optional<String> twoReplicas() {
        List<Point.Topic> pairs = plan.topics().stream()
                .filter(topic -> plan.replicasOf(topic, image) == 2)
                .toList();
        return pairs.stream()
                .min(Comparator.comparing(plan::nameOf))
                .map(first -> "Topic " + plan.nameOf(first) + " has two replicas. "
                        + TwoReplicas.advice(plan.nameOf(first), plan.factorOf(first), RestorePlan.brokers(image))
                        + (pairs.size() == 1
                                ? ""
                                : " In all, " + pairs.size()
                                        + " restored topics have two replicas: see 'gokafka topics list'."));
    }
}
