package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.broker.dynamic.BrokerConfigs;
import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.decision.TieringRules;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.topic.Tiering;
import io.gokafka.broker.topic.TopicConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

/** The parts of a backup that a request restores. Pure. Rejections are {@link RequestException}s. */
record RestorePlan(RestoreBackup request, Manifest manifest, List<Manifest.Topic> topics) {

    static RestorePlan of(RestoreBackup request, Manifest manifest) {
        if (!request.topics().isEmpty() && !request.excludedTopics().isEmpty()) {
            throw RestoreDecisions.invalid("--topics and --exclude-topics cannot be used together");
        }
        checkNames(request, manifest);
        Predicate<String> isWanted = wantedBy(request);
        List<Manifest.Topic> topics = manifest.topics().stream()
                .filter(topic -> isWanted.test(topic.name()))
                .toList();
        if (!request.newName().isEmpty() && Set.copyOf(request.topics()).size() != 1) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "restoring under a new name requires exactly one topic, as in --topics orders --as orders-before");
        }
        return new RestorePlan(request, manifest, topics);
    }

    private static Predicate<String> wantedBy(RestoreBackup request) {
        return request.topics().isEmpty()
                ? Predicate.not(Set.copyOf(request.excludedTopics())::contains)
                : Set.copyOf(request.topics())::contains;
    }

    /** A mistyped exclusion would restore the topic. */
    private static void checkNames(RestoreBackup request, Manifest manifest) {
        TreeSet<String> unknown = new TreeSet<>(request.excludedTopics());
        manifest.excluded().forEach(unknown::remove);
        unknown.addAll(request.topics());
        manifest.topics().forEach(topic -> unknown.remove(topic.name()));
        manifest.omissions().stream()
                .map(Manifest.Omission::topic)
                .filter(name -> !name.isEmpty())
                .forEach(unknown::remove);
        if (!unknown.isEmpty()) {
            throw RestoreDecisions.invalid(
                    "backup " + manifest.summary().id() + " does not contain topic '" + Printable.text(unknown.first())
                            + "'. "
                            + (manifest.excluded().contains(unknown.first())
                                    ? "It was deliberately excluded from the backup"
                                    : "For a deleted topic, use a backup from before the deletion. Run 'gokafka backups describe' to list a backup's topics"));
        }
    }

    /** The omissions of a partial backup that affect this restore. */
    List<Manifest.Omission> omissions() {
        Predicate<String> isWanted = wantedBy(request);
        boolean needsState = isWhole() || hasGroups() || !request.skipsSchemas();
        return manifest.omissions().stream()
                .filter(omission -> omission.topic().isEmpty() ? needsState : isWanted.test(omission.topic()))
                .toList();
    }

    static String text(Manifest.Omission omission) {
        return omission.text()
                + (omission.lastBackup().isEmpty() ? "" : " (last included in backup " + omission.lastBackup() + ")");
    }

    /** Rejects a partial backup whose omissions affect this restore, unless the request allows it. */
    void checkOmissions() {
        List<Manifest.Omission> omissions = omissions();
        if (!omissions.isEmpty() && !request.skipsMissing()) {
            throw RestoreDecisions.invalid("backup " + manifest.summary().id() + " is partial: "
                    + Printable.message(text(omissions.getFirst())) + ". "
                    + (omissions.size() == 1
                            ? ""
                            : "'gokafka backups describe' lists " + (omissions.size() - 1) + " more. ")
                    + "Restore an earlier backup, or add --skip-missing to restore the rest");
        }
    }

    /** Whether the cluster's settings, users, ACLs and quotas are restored too. */
    boolean isWhole() {
        return request.topics().isEmpty();
    }

    boolean hasGroups() {
        return !request.skipsGroups() && request.newName().isEmpty();
    }

    long bytes() {
        return topics.stream().mapToLong(Manifest.Topic::bytes).sum();
    }

    /** A topic's name in this cluster. */
    String nameOf(Manifest.Topic topic) {
        return request.newName().isEmpty() ? topic.name() : request.newName();
    }

    int factorOf(Manifest.Topic topic) {
        return request.replicationFactor() > 0 ? request.replicationFactor() : topic.replicationFactor();
    }

    /** The replication factor that a topic gets with the current brokers. */
    int replicasOf(Manifest.Topic topic, ClusterImage image) {
        return Math.min(factorOf(topic), brokers(image));
    }

    boolean isCompacted(Manifest.Topic topic) {
        return effective(topic, manifest.settings())
                .getOrDefault("cleanup.policy", "")
                .contains("compact");
    }

    /** The request that creates a topic. A cluster without a store keeps all of a tiered topic's records on disk. */
    CreateTopic creation(Manifest.Topic topic, ClusterImage image, boolean hasStore) {
        Map<String, String> configs = configs(topic, image.brokerConfigs().cluster());
        if (!nameOf(topic).equals(topic.name())
                && ScheduledRecords.targetOf(configs).isPresent()) {
            configs.put(ScheduledRecords.PAUSED, "true"); // the original delivers the same records
        }
        if (!hasStore) {
            configs.remove(Tiering.ENABLE);
        }
        if (Tiering.isOnIn(configs)
                && TieringRules.localProblem(configs).isPresent()) { // a link may have lowered the retention
            configs.keySet().removeIf(name -> name.startsWith("local.retention."));
        }
        return new CreateTopic(nameOf(topic), topic.logs().size(), factorOf(topic), new TreeMap<>(configs), false);
    }

    /**
     * Where this cluster's defaults differ, the topic gets the backup's values, since a different cleanup policy could destroy the restored
     * records.
     */
    private Map<String, String> configs(Manifest.Topic topic, Map<String, String> defaultsHere) {
        Map<String, String> defaults = new HashMap<>(isWhole() ? manifest.settings() : Map.of());
        defaults.putAll(defaultsHere);
        Map<String, String> here = effective(topic, defaults);
        Map<String, String> configs = new HashMap<>(topic.configs());
        effective(topic, manifest.settings()).forEach((name, value) -> {
            if (!value.equals(here.get(name))) {
                configs.put(name, value);
            }
        });
        return configs;
    }

    private static Map<String, String> effective(Manifest.Topic topic, Map<String, String> defaults) {
        Map<String, String> values =
                new HashMap<>(new BrokerConfigs(defaults, Map.of()).under(topic.configs(), Optional.empty()));
        values.putIfAbsent("cleanup.policy", "delete");
        return values;
    }

    /** An estimate of the disk space for one replica of each of a topic's partitions, under the new topic's settings. */
    static long diskBytes(Manifest.Topic topic, Map<String, String> configs, long now) {
        TopicConfig config = DynamicSettings.USUAL_TOPIC.with(configs);
        TopicConfig.Retention local = config.tiering().local();
        if (!config.tiering().uploads() || (local.maxBytes() < 0 && local.maxAgeMillis() < 0)) {
            return topic.bytes();
        }
        return topic.logs().stream()
                .mapToLong(log -> Math.min(
                        LogObject.bytesOf(log.objects()),
                        localBytes(log, local, now) + config.log().segmentBytes()))
                .sum();
    }

    /** Objects that a backup uploaded carry no timestamp, so their records count as recent, unless they are copies of tiered objects. */
    private static long localBytes(Manifest.Log log, TopicConfig.Retention local, long now) {
        long tieredEnd = log.tiered().isEmpty() ? 0 : log.tiered().getLast().end();
        long recent = 0;
        boolean followsRecent = local.maxAgeMillis() < 0;
        for (LogObject entry : log.objects()) {
            boolean isCopy = entry.newestTime() == Long.MAX_VALUE && entry.end() <= tieredEnd;
            boolean isRecent =
                    local.maxAgeMillis() < 0 || (!isCopy && entry.newestTime() >= now - local.maxAgeMillis());
            // A list with one recent record may also cover gigabytes of old ones.
            recent += isRecent && (followsRecent || !entry.isList()) ? entry.bytes() : 0;
            followsRecent = isRecent;
        }
        return local.maxBytes() < 0 ? recent : Math.min(recent, local.maxBytes());
    }

    /** The offset at which a restored partition continues: after the backup's records, and after every offset known to have been used since. */
    static long nextOffset(ClusterImage image, ClusterImage.PartitionKey restored, Manifest.Log log) {
        return image.usedOffsets()
                .afterRestored(restored.topic(), restored.partition())
                .map(OffsetGap::to)
                .orElse(log.end());
    }

    /** The brokers that can take replicas. */
    static int brokers(ClusterImage image) {
        return (int)
                image.brokers().stream().filter(broker -> !broker.draining()).count();
    }

    /** The restored topics that exist in the cluster, by their IDs in the backup. */
    Map<UUID, UUID> createdIn(ClusterImage image) {
        Map<UUID, UUID> created = new HashMap<>();
        image.copies()
                .ownedBy(request.id())
                .forEach(copy -> copy.sourceTopic().ifPresent(stored -> created.put(stored, copy.topic())));
        return created;
    }
}
