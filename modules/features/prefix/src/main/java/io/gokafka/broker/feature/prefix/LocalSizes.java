package io.gokafka.broker.feature.prefix;

import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.request.Kernel;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Each broker's side of the {@link SizePoller}: measures the partitions that it leads, and keeps the totals that it receives. Thread-safe.
 */
final class LocalSizes {
    private static final Duration FRESH = Duration.ofSeconds(10);

    private record Totals(Map<String, PrefixSize> sizes, long atNanos) {}

    private final Kernel kernel;
    private final LongSupplier nanos;
    private volatile Totals totals = new Totals(Map.of(), 0);

    LocalSizes(Kernel kernel, LongSupplier nanos) {
        this.kernel = kernel;
        this.nanos = nanos;
    }

    void remember(Map<String, PrefixSize> sizes) {
        totals = new Totals(sizes, nanos.getAsLong());
    }

    /** The last known size in bytes. The metadata may show a full prefix before the next totals arrive. */
    long bytes(Prefix prefix) {
        PrefixSize size = totals.sizes().get(prefix.name());
        long bytes = size == null ? 0 : size.bytes();
        return bytes < prefix.limit(PrefixLimit.MAX_BYTES) ? Math.max(bytes, prefix.bytesWhenFull()) : bytes;
    }

    /** How many of a prefix's partitions have no recent size. */
    int unmeasured(Prefix prefix, int partitions) {
        Totals last = totals;
        PrefixSize size = last.sizes().get(prefix.name());
        return size == null || nanos.getAsLong() - last.atNanos() > FRESH.toNanos()
                ? partitions
                : Math.min(size.unmeasured(), partitions);
    }

    /** The size of each partition that has limits and that this broker leads. Does not read from disk. */
    Map<PartitionKey, Long> measure() {
        ClusterImage image = kernel.metadata().image();
        Prefixes prefixes = Prefixes.of(image);
        Map<PartitionKey, Long> sizes = new HashMap<>();
        for (ClusterImage.Topic topic : image.topics().values()) {
            if (!prefixes.covering(topic.name()).isEmpty()) {
                for (int partition = 0; partition < topic.partitionCount(); partition++) {
                    PartitionKey key = new PartitionKey(topic.id(), partition);
                    kernel.hosted().find(key).flatMap(LocalSizes::sizeOf).ifPresent(size -> sizes.put(key, size));
                }
            }
        }
        return sizes;
    }

    private static Optional<Long> sizeOf(LocalPartition partition) {
        try {
            return partition instanceof TopicLog log && log.replica().isLeaderReady()
                    ? Optional.of(
                            log.tier().list().bytes() + log.tier().pending().bytes())
                    : Optional.empty();
        } catch (StorageException | IllegalStateException _) {
            return Optional.empty(); // the partition is closed, or has failed
        }
    }
}
