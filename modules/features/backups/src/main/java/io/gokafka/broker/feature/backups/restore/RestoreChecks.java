package io.gokafka.broker.feature.backups.restore;

import static io.gokafka.broker.feature.backups.restore.RestoreDecisions.invalid;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicNames;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.CheckRestore;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.broker.feature.backups.create.BackupContext;
import io.gokafka.broker.feature.backups.create.BackupSchedule;
import io.gokafka.broker.feature.backups.identity.Claims;
import io.gokafka.broker.feature.backups.metadata.BackupRecord;
import io.gokafka.broker.feature.backups.metadata.SkippedOffsets;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.Limits;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.Parallel;
import io.gokafka.broker.feature.backups.store.StoreChecks;
import io.gokafka.broker.feature.backups.store.UploadedBackup;
import io.gokafka.broker.feature.contract.SharedStore;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.TopicPlan;
import io.gokafka.broker.metadata.decision.DeletionGuards;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.ClusterDirectory;
import io.gokafka.broker.topic.Tiering;
import io.gokafka.common.request.DescribeRestoredLogs;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Starts a restore, unless it is bound to fail. Runs on the metadata leader. Thread-safe; blocks. */
public record RestoreChecks(BackupContext parts, BackupSchedule schedule, SharedStore ownStore) {
    /** The search for missing objects must finish before the client's request times out. The restore itself finds any others. */
    private static final Duration SEARCH_TIME = Duration.ofMinutes(1);

    private static final Duration ELECTION_TIME = Duration.ofSeconds(10);
    private static final long MAX_SEARCHED_OBJECTS = 500_000;

    /** The names must fit in one metadata record. */
    private static final int MAX_REPLACED = 1_000;

    private static final long MEGABYTE = 1_000_000;

    private ClusterCaller cluster() {
        return parts.cluster();
    }

    /** See {@link RestoreBackup}. The request's store must already be normalized and allowed. */
    public Backup begin(RestoreBackup asked) throws InterruptedException {
        Backup backup = check(asked).backup();
        // Recording the store's URL lets the restore continue even if object-store is changed.
        RestoreBackup request =
                asked.withSource(backup.id(), parts.archives().of(asked.store()).url());
        cluster().change(image -> RestoreDecisions.begin(image, request));
        return backup;
    }

    /** See {@link CheckRestore}. A repeated request would restore nothing. */
    public CheckRestore.Result check(RestoreBackup asked) throws InterruptedException {
        Archive archive = parts.archives().of(asked.store());
        Optional<BackupRecord.RestoreSet> repeated =
                RestoreDecisions.known(cluster().image(), asked.id());
        if (repeated.isPresent()) {
            return new CheckRestore.Result(
                    archive.remembered(repeated.get().request().backup()).summary(), List.of(), 0, List.of());
        }
        RestoreDecisions.checkMayBegin(cluster().image(), asked.id());
        Manifest manifest = archive.load(asked.backup());
        RestorePlan plan = RestorePlan.of(asked.withSource(manifest.summary().id(), archive.url()), manifest);
        Notes notes = new Notes();
        checkCluster(manifest);
        plan.checkOmissions();
        checkNotEmpty(plan, asked);
        checkExisting(plan, notes);
        checkTiering(plan);
        checkRoom(checkTopics(plan));
        checkPartitions(plan);
        checkLimits(plan);
        checkObjects(plan, archive, notes);
        StoreChecks.requireShared(
                cluster(),
                archive.url(),
                archive,
                UploadedBackup.storedBackupOf(manifest.summary().id())
                        .map(Archive::keyOf)
                        .orElse(Claims.CLUSTER));
        new PlanNotes(plan, cluster().image(), schedule).addTo(notes);
        int groups =
                new StateImport(cluster(), parts.states(), plan, new RunningGroups(cluster(), plan), notes).check();
        return new CheckRestore.Result(
                manifest.summary(),
                plan.topics().stream()
                        .map(topic -> BackupContent.describe(topic, plan.nameOf(topic), plan.factorOf(topic)))
                        .toList(),
                groups,
                Notes.bounded(notes.all(), "Use --topics to check fewer topics."));
    }

    private void checkExisting(RestorePlan plan, Notes notes) throws InterruptedException {
        List<ClusterImage.Topic> existing = Replacement.existing(plan, cluster().image());
        if (existing.isEmpty()) {
            return;
        }
        if (!plan.request().replaces()) {
            String name = existing.getFirst().name();
            throw new RequestException(
                    ErrorCode.TOPIC_EXISTS,
                    "topic '" + name + "' already exists"
                            + (existing.size() == 1 ? "" : " (one of " + existing.size() + " conflicting topics)")
                            + ". Running producers can re-create a deleted topic. Add --replace, which backs up the existing records first, or restore under another name with --topics "
                            + (plan.request().newName().isEmpty()
                                    ? name
                                    : plan.request().topics().getFirst()) + " --as NAME");
        }
        if (existing.size() > MAX_REPLACED) {
            throw invalid("a restore can replace at most " + MAX_REPLACED + " topics, not " + existing.size()
                    + ": use --topics to restore in batches");
        }
        requireOwnStore("--replace backs up the existing topics");
        for (ClusterImage.Topic topic : existing) {
            if (cluster().image().copies().isReadOnly(topic.id())) {
                throw invalid("topic '" + topic.name() + "' is a mirror topic: promote it before using --replace");
            }
            DeletionGuards.checkTopic(cluster().image(), topic);
            requireLeaders(topic);
            notes.add("Existing topics that are backed up and then replaced", topic.name());
        }
    }

    /** Otherwise the other replaced topics would be unavailable for as long as this one has no leader. */
    private void requireLeaders(ClusterImage.Topic topic) throws InterruptedException {
        ClusterDirectory directory = cluster().kernel().directory();
        Deadline deadline = Deadline.in(ELECTION_TIME);
        for (int number = 0; number < topic.partitionCount(); number++) {
            while (directory
                    .leader(topic.name(), number)
                    .filter(directory::isReachable)
                    .isEmpty()) {
                if (deadline.passed()) {
                    throw invalid(
                            "existing partition " + topic.name() + "-" + number
                                    + " has no leader, so --replace cannot back up its records: start its brokers, or delete the topic");
                }
                Thread.sleep(ELECTION_TIME.dividedBy(50));
            }
        }
    }

    /** A new cluster backs itself up while it is still empty. A script must not mistake restoring that backup for a success. */
    private void checkNotEmpty(RestorePlan plan, RestoreBackup asked) {
        String backup =
                "backup " + plan.request().backup() + " in " + plan.request().store();
        if (!plan.isWhole() && plan.topics().isEmpty()) {
            throw invalid(
                    backup
                            + " contains none of the specified topics: run 'gokafka backups describe' to find their last backups");
        }
        boolean isOwn = plan.manifest()
                .clusterId()
                .equals(cluster().kernel().directory().publicClusterId());
        if (isOwn
                && plan.manifest().topics().isEmpty()
                && (asked.backup().equals(Archive.LATEST) || UploadedBackup.isMeant(asked.backup()))) {
            throw invalid(
                    backup
                            + " belongs to this cluster and contains no topics: specify the lost cluster's store with --from, or select a backup by number");
        }
    }

    /** Without uploads, the records of a tiered topic would fill the disks. */
    private void checkTiering(RestorePlan plan) throws InterruptedException {
        Optional<Manifest.Topic> tiered = plan.topics().stream()
                .filter(topic -> Tiering.isOnIn(topic.configs()))
                .findFirst();
        if (tiered.isPresent() && ownStore.exists()) {
            requireOwnStore("tiered topic '" + tiered.get().name() + "' keeps its records");
        }
    }

    private void requireOwnStore(String use) throws InterruptedException {
        try {
            var _ = ownStore.claim();
        } catch (ObjectStoreException e) {
            throw ObjectStoreException.refused(use + " in this cluster's own store, but " + e.getMessage());
        }
    }

    private void checkObjects(RestorePlan plan, Archive archive, Notes notes) throws InterruptedException {
        Deadline deadline = Deadline.in(SEARCH_TIME);
        Map<Manifest.Topic, List<LogObject>> missing = Collections.synchronizedMap(new IdentityHashMap<>());
        Parallel.forEach(plan.topics(), Limits.SMALL_CALLS, topic -> {
            long objects = topic.logs().stream()
                    .mapToLong(log -> LogObject.countOf(log.objects()))
                    .sum();
            if (objects > MAX_SEARCHED_OBJECTS || deadline.passed()) {
                notes.add("Topics not checked for missing objects because time ran out", plan.nameOf(topic));
            } else {
                missing.put(topic, archive.tree().missing(topic));
            }
        });
        for (Manifest.Topic topic : plan.topics()) {
            List<SkippedOffsets> ranges = new ArrayList<>();
            for (LogObject object : missing.getOrDefault(topic, List.of()).stream()
                    .sorted(Comparator.comparingLong(LogObject::from))
                    .toList()) {
                int number = object.partition().partition();
                long from = Math.max(object.from(), topic.logs().get(number).start());
                if (from >= object.end()) {
                    continue;
                }
                if (!plan.request().skipsMissing()) {
                    throw ObjectStoreException.refused("partition " + topic.name() + "-" + number + ": "
                            + Gaps.refusal(archive, Optional.of(object), from, object.end())
                            + ", or add --skip-missing to restore the remaining records");
                }
                Gaps.add(ranges, object.partition(), new DescribeRestoredLogs.Gap(from, object.end(), 0));
            }
            ranges.forEach(range -> Gaps.note(plan, topic, range, notes));
            if (!ranges.isEmpty()) {
                notes.add(
                        "A dry run lists only the first missing objects in each partition; the actual restore reports all lost offsets.");
            }
        }
    }

    private void checkCluster(Manifest manifest) {
        int level = cluster().image().level().number();
        if (manifest.level() > level) {
            throw invalid("the backup was created at feature level " + manifest.level()
                    + ", but this cluster is at level " + level + ": upgrade the brokers");
        }
        if (cluster().kernel().metadata().replica().lacksProposeAt()) {
            throw invalid(
                    "the cluster's consensus plugin cannot preserve offsets: restore into a cluster with consensus=jgroups-raft or builtin");
        }
    }

    /** The disk space that the topics need, for one replica of each partition and for all replicas. */
    private record Size(long once, long replicated) {}

    private Size checkTopics(RestorePlan plan) throws InterruptedException {
        Size size = new Size(0, 0);
        for (Manifest.Topic topic : plan.topics()) {
            ClusterImage image = cluster().image();
            CreateTopic wanted = plan.creation(topic, image, ownStore.exists());
            // The topic being replaced still holds the name. An explicit replication factor must be achievable now.
            boolean isReplaced = image.topic(wanted.name()).isPresent() && !TopicNames.isInternal(wanted.name());
            CreateTopic trial = new CreateTopic(
                    isReplaced ? plan.request().id().toString() : wanted.name(),
                    wanted.partitions(),
                    Math.max(plan.request().replicationFactor(), plan.replicasOf(topic, image)),
                    wanted.configs(),
                    true);
            var _ = cluster().committed(cluster().kernel().metadata().checkCopy(trial));
            long bytes =
                    RestorePlan.diskBytes(topic, trial.configs(), parts.clock().millis());
            size = new Size(size.once() + bytes, size.replicated() + bytes * trial.replicationFactor());
        }
        return size;
    }

    /** A replaced topic frees its replicas. */
    private void checkPartitions(RestorePlan plan) {
        ClusterImage image = cluster().image();
        long added = 0;
        for (Manifest.Topic topic : plan.topics()) {
            CreateTopic wanted = plan.creation(topic, image, ownStore.exists());
            added += (long) wanted.partitions() * plan.replicasOf(topic, image);
            added -= image.topic(wanted.name()).stream()
                    .flatMap(replaced -> replaced.replicas().stream())
                    .mapToLong(List::size)
                    .sum();
        }
        cluster().kernel().metadata().checkRoomForReplicas(added);
    }

    /**
     * Checks all topics together, and only here, because a rejection after {@code --replace} has deleted a topic would leave it deleted.
     */
    private void checkLimits(RestorePlan plan) {
        ClusterImage image = cluster().image();
        List<TopicPlan.Topic> topics = plan.topics().stream()
                .map(topic -> plan.creation(topic, image, ownStore.exists()))
                .map(each ->
                        new TopicPlan.Topic(each.name(), each.partitions(), each.replicationFactor(), each.configs()))
                .toList();
        new TopicPlan(
                        topics,
                        image.brokerConfigs(),
                        cluster().kernel().metadata().defaultRetention(),
                        true)
                .check(image);
    }

    /** A broker holds at most one replica of each partition. One that does not report its free space is assumed to have enough. */
    private void checkRoom(Size size) throws InterruptedException {
        long needed = size.replicated();
        long room = 0;
        for (BrokerInfo broker : cluster().kernel().directory().brokers()) {
            room += Math.min(size.once(), freeBytes(broker).orElse(Long.MAX_VALUE));
        }
        if (room < needed) {
            throw invalid("the restored replicas need " + Math.ceilDiv(needed, MEGABYTE)
                    + " MB, but the brokers' disks only have room for " + room / MEGABYTE
                    + " MB: add disks or brokers, or restore less data with --topics or --replication-factor");
        }
    }

    private OptionalLong freeBytes(BrokerInfo broker) throws InterruptedException {
        try {
            long free = broker.alive()
                    ? cluster()
                            .ask(broker.id(), new DescribeLogs(Optional.of(Set.of())))
                            .usableBytes()
                    : -1;
            return free < 0 ? OptionalLong.empty() : OptionalLong.of(free);
        } catch (RequestException e) {
            return OptionalLong.empty();
        }
    }
}
