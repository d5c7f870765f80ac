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
import io.gokafka.broker.feature.backups.store.Point;
import io.gokafka.broker.feature.backups.store.Problem;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.transfer.PortableState;
import io.gokafka.broker.transfer.StateLayout;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes one backup on the metadata's leader. Threading: for one thread; {@link #progress} is for any thread. */
final class BackupRun {
    /** A backup fails when its attempts have uploaded nothing for this time. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

    /** A backup whose uploads never catch up fails too. */
    private static final int MAX_ATTEMPTS = 50;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(8);

    private final BackupParts parts;
    private final ClusterCaller cluster;
    private final Archive archive;
    private final Uploads uploads;
    private volatile Problem problem = Problem.NONE;

    BackupRun(BackupParts parts, Archive archive, Uploads uploads) {
        this.parts = parts;
        this.cluster = parts.cluster();
        this.archive = archive;
        this.uploads = uploads;
    }

    DescribeBackups.Progress progress() {
        return problem.at(uploads.uploadedBytes(), uploads.totalBytes());
    }

    /** Throws the last attempt's failure when the backup is given up. */
    Backup run() throws InterruptedException {
        uploads.keepOnly(archive.present(uploads.objects().values().stream().flatMap(List::stream)));
        long movedAt = System.nanoTime();
        Duration pause = FIRST_PAUSE;
        for (int attempts = 1; ; attempts++) {
            long before = uploads.uploadedBytes();
            try {
                return attempt();
            } catch (RequestException | ObjectStoreException e) {
                problem = Problem.of(e, cluster.kernel().failures());
                movedAt = uploads.uploadedBytes() > before ? System.nanoTime() : movedAt;
                boolean hasStalled = attempts == MAX_ATTEMPTS || System.nanoTime() - movedAt > STALL_TIMEOUT.toNanos();
                if (problem.needsOperator() || hasStalled || !parts.leadsIn(uploads.term())) {
                    throw e;
                }
            }
            Thread.sleep(pause);
            pause = Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
        }
    }

    private Backup attempt() throws InterruptedException {
        CutTaker taker = new CutTaker(parts);
        Cut cut;
        Map<String, Map<String, byte[]>> states;
        try {
            cut = taker.take(uploads.objects());
            states = states(cut);
            problem = Problem.NONE;
            uploads.complete(cut, taker.attempt());
        } finally {
            if (!Thread.currentThread().isInterrupted()) {
                taker.release();
            }
        }
        checkUploadsArrived();
        uploads.tiered()
                .filter(archive.present(uploads.tiered()).negate())
                .findFirst()
                .ifPresent(object -> {
                    throw ObjectStoreException.refused(
                            "the tiered object " + object.key() + " is missing or damaged in " + archive.url()
                                    + ": put a copy of the object back, or delete the records below offset "
                                    + object.end() + " by 'gokafka topics delete-records'");
                });
        Point point = point(BackupId.after(archive.ids(), cut.time()), cut, states);
        var _ = parts.confirmedIn(uploads.term()); // a later leader may delete this term's objects
        if (!archive.write(point)) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE,
                    "another broker has made backup " + point.summary().id());
        }
        return point.summary();
    }

    /** A broker that did not answer the probe may have written to a folder of its own. */
    private void checkUploadsArrived() throws InterruptedException {
        for (Map.Entry<BrokerId, LogObject> last : uploads.lastByBroker().entrySet()) {
            if (!archive.has(last.getValue())) {
                uploads.lastByBroker().clear();
                throw ObjectStoreException.refused("broker " + cluster.kernel().self() + " does not see what broker "
                        + last.getKey() + " has uploaded to " + archive.url() + ": all brokers must share the store");
            }
        }
    }

    /** The schemas are read after the ends, so the backup has the schema of each of its records. */
    private Map<String, Map<String, byte[]>> states(Cut cut) throws InterruptedException {
        Map<String, Map<String, byte[]>> states = new TreeMap<>(cut.positions());
        for (PortableState<?> state : parts.states().all()) {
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
            states.putIfAbsent(state.kind(), exported);
        }
        return states;
    }

    private Point point(BackupId id, Cut cut, Map<String, Map<String, byte[]>> states) {
        Map<PartitionKey, Point.Log> logs = cut.logs().values().stream()
                .flatMap(List::stream)
                .collect(Collectors.toMap(
                        Uploads::keyOf, log -> new Point.Log(log.start(), log.end(), uploads.allOf(log))));
        ClusterImage image = cut.image();
        List<Point.Topic> topics = Cut.topicsOf(image).stream()
                .map(topic -> new Point.Topic(
                        topic.name(),
                        topic.id(),
                        topic.replicationFactor(),
                        topic.configs(),
                        IntStream.range(0, topic.partitionCount())
                                .mapToObj(number ->
                                        Objects.requireNonNull(logs.get(new PartitionKey(topic.id(), number))))
                                .toList()))
                .toList();
        long bytes = topics.stream().mapToLong(Point.Topic::bytes).sum();
        return new Point(
                new Backup(
                        id.toString(),
                        cut.time(),
                        topics.size(),
                        bytes,
                        uploads.uploadedBytes(),
                        cut.hold().toMillis()),
                cluster.kernel().directory().publicClusterId(),
                image.level().number(),
                topics,
                image.brokerConfigs().cluster(),
                new TreeMap<>(image.security().users()),
                states);
    }
}
