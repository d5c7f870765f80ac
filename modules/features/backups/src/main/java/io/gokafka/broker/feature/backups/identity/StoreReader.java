package io.gokafka.broker.feature.backups.identity;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.BackupsSet;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.StoreSet;
import io.gokafka.broker.feature.backups.metadata.BackupsImage;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.topic.Tiering;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/** Compares the store's claim with this broker's metadata. Thread-safe; blocks. */
record StoreReader(ClusterCaller cluster, Archives archives) {
    private static final int ATTEMPTS = 3;
    private static final Duration START_WAIT = Duration.ofSeconds(10);

    Claims claims() throws InterruptedException {
        return Claims.in(archives.own());
    }

    /** Ignores the record that a fork inherits from its original. */
    Optional<StoreSet> knownIn(ClusterImage image) {
        return BackupsImage.of(image).store().filter(store -> Finding.isSameFamily(store.cluster(), clusterId()));
    }

    Finding read() throws InterruptedException {
        String url = archives.own().url();
        for (int attempt = 1; ; attempt++) {
            Optional<UUID> before = knownIn(cluster.image()).map(StoreSet::store);
            Claim claim = claims().readClaim(clusterId());
            ClusterImage image = cluster.image();
            Optional<StoreSet> known = knownIn(image);
            // The leader may have assigned the store's ID during the read.
            if (before.equals(known.map(StoreSet::store)) || attempt == ATTEMPTS) {
                return new Finding(
                        clusterId(),
                        url,
                        claim,
                        known,
                        known.isPresent() ? hasTieredTopics(image) : hasUsedWithoutStamp(image, url));
            }
        }
    }

    /**
     * Like {@link #read}, for the first claim. Waits for partitions to start, because until then their lists do not show whether the
     * cluster has used a store.
     */
    Finding readAfterStart() throws InterruptedException {
        Deadline deadline = Deadline.in(START_WAIT);
        while (!cluster.image().topics().values().stream()
                .filter(topic -> Tiering.isOnIn(topic.configs()))
                .allMatch(this::hasStarted)) {
            if (deadline.passed()) {
                throw ObjectStoreException.unavailable(
                        "cannot claim an empty object store until all tiered partitions have a leader");
            }
            Thread.sleep(START_WAIT.dividedBy(100));
        }
        return read();
    }

    private boolean hasStarted(ClusterImage.Topic topic) {
        return IntStream.range(0, topic.partitionCount())
                .filter(number ->
                        topic.replicas(number).contains(cluster.kernel().self()))
                .allMatch(number -> cluster.kernel()
                        .hosted()
                        .find(new ClusterImage.PartitionKey(topic.id(), number))
                        .map(each -> each.replica())
                        .filter(replica -> replica.isLeader()
                                ? replica.isLeaderReady()
                                : replica.role().leader().isPresent())
                        .isPresent());
    }

    private static boolean hasTieredTopics(ClusterImage image) {
        return image.topics().values().stream().anyMatch(topic -> Tiering.isOnIn(topic.configs()));
    }

    /** Detects data written before stores had stamps. A fork needs a new store, even though its partitions list objects. */
    private boolean hasUsedWithoutStamp(ClusterImage image, String url) {
        BackupsSet made = BackupsImage.of(image).made();
        return (made.last().isPresent() && made.store().equals(url))
                || (!ClusterGeneration.of(clusterId()).isFork()
                        && cluster.kernel().hosted().all().stream()
                                .anyMatch(each -> each instanceof TopicLog partition
                                        && !partition.tier().list().isEmpty()));
    }

    private String clusterId() {
        return cluster.kernel().directory().clusterId();
    }
}
