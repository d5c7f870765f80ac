package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.BrokerId;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.BackupId;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.Problem;
import io.gokafka.broker.feature.backups.store.UserDeletions;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.transfer.PortableState;
import io.gokafka.broker.transfer.StateLayout;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Takes one backup on the metadata leader. Not thread-safe, except for {@link #progress}. */
final class BackupRun {
    /** A backup fails if its attempts upload nothing for this long. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

    /** How long an attempt waits for leadership transfers in progress to finish and be reported. */
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration SETTLE_PAUSE = Duration.ofMillis(200);

    /** Ends a backup whose uploads never catch up. */
    private static final int MAX_ATTEMPTS = 50;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(8);

    /** A cut, and the taker that holds its pins. */
    private record Pinned(CutTaker taker, Cut cut) {}

    private final Outages outages = new Outages(System::nanoTime);
    private final BackupContext parts;
    private final ClusterCaller cluster;
    private final Archive archive;
    private final Uploads uploads;
    private final PreviousBackup previous;
    private final Predicate<String> isExcluded;
    private final long term;
    private volatile Problem problem = Problem.NONE;

    BackupRun(
            BackupContext parts,
            Archive archive,
            Uploads uploads,
            PreviousBackup previous,
            Predicate<String> isExcluded) {
        this.parts = parts;
        this.cluster = parts.cluster();
        this.archive = archive;
        this.uploads = uploads;
        this.previous = previous;
        this.isExcluded = isExcluded;
        this.term = uploads.options().term();
    }

    DescribeBackups.Progress progress() {
        return problem.at(uploads.stored().uploadedBytes(), uploads.totalBytes());
    }

    /** Retries until the backup is complete. When it gives up, it throws the last attempt's failure. */
    Manifest run() throws InterruptedException {
        if (uploads.options().audits()) {
            uploads.stored().forgetMissing();
        }
        uploads.stored().forgetDamaged();
        long movedAt = System.nanoTime();
        Duration pause = FIRST_PAUSE;
        for (int attempts = 1; ; attempts++) {
            long before = uploads.stored().uploadedBytes();
            try {
                boolean mayBePartial = System.nanoTime() - movedAt > Outages.LEAVE_OUT_AFTER.toNanos();
                return attempt(mayBePartial);
            } catch (RequestException | ObjectStoreException e) {
                problem = Problem.of(e, cluster.kernel().failures());
                movedAt = attempts == 1 || uploads.stored().uploadedBytes() > before ? System.nanoTime() : movedAt;
                boolean hasStalled = attempts == MAX_ATTEMPTS || System.nanoTime() - movedAt > STALL_TIMEOUT.toNanos();
                if (problem.needsOperator() || hasStalled || !parts.leadsIn(term)) {
                    throw e;
                }
            }
            Thread.sleep(pause);
            pause = Collections.min(List.of(pause.multipliedBy(2), MAX_PAUSE));
        }
    }

    private Pinned pinWhileMovesPause(boolean mayBePartial) throws InterruptedException {
        MovePause pause = MovePause.begin(cluster);
        Deadline deadline = Deadline.in(SETTLE_TIMEOUT);
        try {
            while (true) {
                try {
                    return pin(new Scope(isExcluded, previous, mayBePartial));
                } catch (RequestException e) {
                    boolean maySettle = ClusterCaller.NOT_DONE.contains(e.code())
                            && !outages.awaitsFailover()
                            && parts.leadsIn(term);
                    if (!maySettle || deadline.passed()) {
                        throw e;
                    }
                }
                Thread.sleep(SETTLE_PAUSE);
            }
        } finally {
            pause.end();
        }
    }

    private Pinned pin(Scope scope) throws InterruptedException {
        CutTaker taker = new CutTaker(parts, scope, outages);
        try {
            return new Pinned(taker, taker.take(uploads.stored()));
        } catch (RuntimeException e) {
            taker.release();
            throw e;
        }
    }

    private Manifest attempt(boolean mayBePartial) throws InterruptedException {
        Pinned pinned = pinWhileMovesPause(mayBePartial);
        CutTaker taker = pinned.taker();
        Scope scope = taker.scope();
        Cut cut = pinned.cut();
        Map<String, Map<String, byte[]>> states;
        try {
            states = states(cut, scope);
            problem = Problem.NONE;
            uploads.upload(cut.logs(), new LogLeaders.OfCluster(parts, taker.attempt(), term));
        } finally {
            if (!Thread.currentThread().isInterrupted()) {
                taker.release();
            }
        }
        checkUploadsArrived();
        List<Manifest.Omission> omissions = new ArrayList<>(scope.omissions());
        omissions.addAll(omissionsOf(uploads.finish(cut.allLogs(), () -> parts.requireLeadIn(term)), cut.image()));
        Manifest manifest = manifest(cut, scope, states, omissions);
        parts.guard().confirm(); // a directory may have been unmounted during the backup
        var _ = parts.confirmedIn(term); // a later leader may delete this term's objects
        if (!archive.write(manifest)) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE,
                    "another broker has already created backup "
                            + manifest.summary().id());
        }
        return manifest;
    }

    /** One omission per log. The manifest still lists the lost objects, so a restore finds any that are put back. */
    private static List<Manifest.Omission> omissionsOf(List<LogObject> lost, ClusterImage image) {
        Map<PartitionKey, Manifest.Omission> omissions = new LinkedHashMap<>();
        for (LogObject object : lost) {
            String topic = image.topic(object.partition().topic()).orElseThrow().name();
            omissions.putIfAbsent(
                    object.partition(),
                    new Manifest.Omission(
                            topic,
                            "partition " + topic + "-" + object.partition().partition() + " is missing offsets "
                                    + object.from() + " to " + (object.end() - 1) + " because object "
                                    + object.key() + " is missing or damaged",
                            ""));
        }
        return List.copyOf(omissions.values());
    }

    /** A broker that missed the probe may have written to a directory of its own. */
    private void checkUploadsArrived() throws InterruptedException {
        for (Map.Entry<BrokerId, LogObject> last : uploads.lastByBroker().entrySet()) {
            if (!archive.has(last.getValue())) {

                throw ObjectStoreException.refused(
                        "broker " + cluster.kernel().self() + " cannot see the objects that broker " + last.getKey()
                                + " uploaded to " + archive.url() + ": all brokers must share the same store");
            }
        }
    }

    /** Schemas are read after the end offsets, so the backup has the schema of every record in it. */
    private Map<String, Map<String, byte[]>> states(Cut cut, Scope scope) throws InterruptedException {
        Map<String, Map<String, byte[]>> states = new TreeMap<>(cut.positions());
        UserDeletions.addTo(states, cut.image().security().deletions());
        for (PortableState<?> state : parts.states().all()) {
            try {
                states.putIfAbsent(
                        state.kind(),
                        ClusterCaller.retry(SETTLE_TIMEOUT, SETTLE_PAUSE, ClusterCaller.NOT_DONE, _ -> export(state)));
            } catch (RequestException e) {
                scope.leaveOut("", "the " + state.kind() + " were skipped", e);
            }
        }
        return states;
    }

    private static Map<String, byte[]> export(PortableState<?> state) throws InterruptedException {
        Map<String, byte[]> exported = new TreeMap<>();
        PortableState.Exported recording = name -> {
            byte[] bytes = state.export(name, PortableState.BROKER);
            exported.put(name, bytes);
            return bytes;
        };
        switch (state.layout()) {
            case StateLayout.Whole() -> state.read(PortableState.WHOLE, recording);
            case StateLayout.OfGroups(Set<String> groups) -> {
                for (String group : groups) {
                    recording.part(group);
                }
            }
            case StateLayout.Positions _ -> {}
        }
        return exported;
    }

    private Manifest manifest(
            Cut cut, Scope scope, Map<String, Map<String, byte[]>> states, List<Manifest.Omission> omissions)
            throws InterruptedException {
        BackupId id = BackupId.after(archive.ids(), cut.time());
        Map<PartitionKey, Manifest.Log> logs =
                cut.allLogs().stream().collect(Collectors.toMap(Uploads::keyOf, uploads::logOf));
        ClusterImage image = cut.image();
        List<Manifest.Topic> topics = scope.wanted(image).stream()
                .filter(topic -> logs.containsKey(new PartitionKey(topic.id(), 0)))
                .map(topic -> new Manifest.Topic(
                        topic.name(),
                        topic.id(),
                        topic.replicationFactor(),
                        topic.configs(),
                        IntStream.range(0, topic.partitionCount())
                                .mapToObj(number ->
                                        Objects.requireNonNull(logs.get(new PartitionKey(topic.id(), number))))
                                .toList()))
                .toList();
        long bytes = topics.stream().mapToLong(Manifest.Topic::bytes).sum();
        return new Manifest(
                new Backup(
                        id.toString(),
                        cut.time(),
                        topics.size(),
                        bytes,
                        uploads.stored().uploadedBytes(),
                        cut.hold().toMillis(),
                        !omissions.isEmpty()),
                cluster.kernel().directory().publicClusterId(),
                image.level().number(),
                topics,
                image.brokerConfigs().cluster(),
                new TreeMap<>(image.security().users()),
                states,
                omissions,
                scope.excluded(image));
    }
}
