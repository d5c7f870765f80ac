package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.broker.topic.Tiering;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The virtual backup {@code uploaded}: the newest backup, plus everything that tiered storage has uploaded since. It has no stored
 * manifest, so each broker builds one by listing the store.
 *
 * <p>Threading: not thread-safe; single use; blocks. Throws {@link ObjectStoreException} and {@code UNKNOWN_BACKUP}.
 */
public final class UploadedBackup {
    private static final String NAME = "uploaded";

    /**
     * An ID consists of a hash of the topics, a random part and the base backup's ID. The random part stops brokers from reusing an earlier
     * listing.
     */
    private static final Pattern ID =
            Pattern.compile(NAME + "(?:-(\\p{XDigit}{8})\\p{XDigit}{8}(?:-after-([\\w-]+))?)?");

    private static final int MAX_MARK_BYTES = 8 << 20;
    private static final int DEFAULT_FACTOR = 3;
    private static final int MAX_RENAMED_LENGTH = 200;

    private final Archive archive;
    private final Map<UUID, Manifest.Topic> topics = new LinkedHashMap<>();
    private final Queue<Manifest.Omission> omissions = new ConcurrentLinkedQueue<>();

    UploadedBackup(Archive archive) {
        this.archive = archive;
    }

    /** Whether a backup name or ID refers to this virtual backup. */
    public static boolean isMeant(String backup) {
        return ID.matcher(backup).matches();
    }

    /** The ID of the stored backup that restoring this one reads. */
    public static Optional<String> storedBackupOf(String id) {
        Matcher parts = ID.matcher(id);
        return parts.matches() ? Optional.ofNullable(parts.group(2)) : Optional.of(id);
    }

    Manifest load(String name) throws InterruptedException {
        Optional<String> baseId = name.equals(NAME)
                ? archive.ids().reversed().stream().findFirst().map(BackupId::toString)
                : storedBackupOf(name);
        Optional<Manifest> catalog = archive.tieredTopics();
        Manifest base = baseId.isPresent() ? archive.manifest(archive.find(baseId.get())) : withoutTopics(catalog);
        base.topics().forEach(topic -> topics.put(topic.id(), topic));
        omissions.addAll(base.omissions());
        (catalog.isPresent() ? catalog.get().topics() : unnamedTopics()).forEach(this::add);
        if (topics.isEmpty() && baseId.isEmpty()) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_BACKUP, archive.url() + " contains no backups or tiered topics: check the URL");
        }
        String id = idFor(name, baseId);
        List<Manifest.Topic> continued = new ArrayList<>();
        for (Manifest.Topic topic : topics.values()) {
            continued.add(Tiering.isOnIn(topic.configs()) ? continued(topic) : topic);
        }
        Backup summary = new Backup(
                id,
                base.summary().time(),
                continued.size(),
                continued.stream().mapToLong(Manifest.Topic::bytes).sum(),
                0,
                0,
                !omissions.isEmpty());
        Set<String> names = continued.stream().map(Manifest.Topic::name).collect(Collectors.toSet());
        return new Manifest(
                summary,
                base.clusterId(),
                base.level(),
                continued,
                base.settings(),
                base.users(),
                base.states(),
                List.copyOf(omissions),
                base.excluded().stream().filter(each -> !names.contains(each)).toList());
    }

    private static Manifest withoutTopics(Optional<Manifest> catalog) {
        return new Manifest(
                catalog.map(Manifest::summary).orElse(new Backup("", 0, 0, 0, 0, 0)),
                catalog.map(Manifest::clusterId).orElse(""),
                FeatureLevel.BASE.number(),
                List.of(),
                catalog.map(Manifest::settings).orElse(Map.of()),
                Map.of(),
                Map.of());
    }

    /** Every broker in a restore must find the same topics. */
    private String idFor(String name, Optional<String> baseId) {
        int hash = topics.values().stream()
                .mapToInt(topic -> 31 * topic.id().hashCode() + topic.logs().size())
                .sum();
        String start = NAME + "-" + HexFormat.of().toHexDigits(hash);
        if (name.equals(NAME)) {
            return start
                    + HexFormat.of().toHexDigits((int) LogObject.newId())
                    + baseId.map(id -> "-after-" + id).orElse("");
        }
        if (!name.startsWith(start)) {
            throw ObjectStoreException.refused("a running cluster has changed the tiered topics in " + archive.url()
                    + ": cancel the restore, then restore '" + NAME + "' again");
        }
        return name;
    }

    /** For a store without a topic catalog. Each topic is named after its ID, and retains all records. */
    private List<Manifest.Topic> unnamedTopics() throws InterruptedException {
        Map<UUID, Integer> partitions = new TreeMap<>();
        archive.objects()
                .list(
                        TierLog.ROOT,
                        listed -> TierLog.ofKey(listed.key())
                                .ifPresent(log -> partitions.merge(log.topic(), log.partition() + 1, Math::max)));
        return partitions.entrySet().stream()
                .map(each -> {
                    Manifest.Topic known = topics.get(each.getKey());
                    Map<String, String> configs = new TreeMap<>(
                            known == null
                                    ? Map.of("retention.ms", "-1", "local.retention.ms", "3600000")
                                    : known.configs());
                    if (!configs.getOrDefault("cleanup.policy", "").contains("compact")) {
                        configs.put(Tiering.ENABLE, "true");
                    }
                    return new Manifest.Topic(
                            "topic-" + each.getKey(),
                            each.getKey(),
                            known == null ? DEFAULT_FACTOR : known.replicationFactor(),
                            configs,
                            Collections.nCopies(each.getValue(), Manifest.Log.EMPTY));
                })
                .toList();
    }

    /** If two topics share a name, the backup's keeps it, because the group offsets refer to that topic. */
    private void add(Manifest.Topic tiered) {
        Manifest.Topic known = topics.get(tiered.id());
        List<Manifest.Log> logs = new ArrayList<>(known == null ? List.of() : known.logs());
        logs.addAll(Collections.nCopies(Math.max(0, tiered.logs().size() - logs.size()), Manifest.Log.EMPTY));
        String name = known == null ? tiered.name() : known.name();
        if (known == null
                && topics.values().stream().anyMatch(other -> other.name().equals(tiered.name()))) {
            name = name.substring(0, Math.min(name.length(), MAX_RENAMED_LENGTH)) + "-" + tiered.id();
            omissions.add(new Manifest.Omission(
                    tiered.name(),
                    "topic '" + tiered.name() + "' was re-created after the backup; its new records are in topic '"
                            + name + "'",
                    ""));
        }
        topics.put(
                tiered.id(), new Manifest.Topic(name, tiered.id(), tiered.replicationFactor(), tiered.configs(), logs));
    }

    private Manifest.Topic continued(Manifest.Topic topic) throws InterruptedException {
        Map<Integer, Manifest.Log> logs =
                Parallel.map(IntStream.range(0, topic.logs().size()).boxed().toList(), Limits.SMALL_CALLS, number -> {
                    UploadedLog uploaded = new UploadedLog(new PartitionKey(topic.id(), number));
                    String prefix = new TierLog(topic.id(), number).prefix();
                    archive.objects().list(prefix, uploaded::add);
                    archive.objects().read(prefix + "agreed", 0, MAX_MARK_BYTES).ifPresent(uploaded::leaveOut);
                    Manifest.Log log = uploaded.after(topic.logs().get(number));
                    uploaded.omission()
                            .ifPresent(text -> omissions.add(new Manifest.Omission(
                                    topic.name(), "partition " + topic.name() + "-" + number + " " + text, "")));
                    return log;
                });
        return new Manifest.Topic(
                topic.name(), topic.id(), topic.replicationFactor(), topic.configs(), List.copyOf(logs.values()));
    }
}
