package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.CopyStatus;
import io.gokafka.broker.metadata.ClusterImage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Measures one link's throughput over the last ten seconds of polls. One thread calls {@link #add}; {@link #stats} is thread-safe. */
final class Throughput {
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Longer than an election takes, here or at the source. */
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(15);

    /**
     * The current rates.
     *
     * @param gainPerSecond how fast the lag is shrinking, in offsets
     * @param keepsFailing whether partitions have been failing for longer than an election takes
     */
    record Stats(long bytesPerSecond, double gainPerSecond, boolean keepsFailing) {
        static final Stats NONE = new Stats(0, 0, false);
    }

    /** Cumulative totals since the first poll. */
    private record Sample(long nanos, long bytes, long gain) {}

    private final Deque<Sample> samples = new ArrayDeque<>();
    private Map<ClusterImage.PartitionKey, CopyStatus> before = Map.of();
    private long healthyAt;
    private volatile Stats stats = Stats.NONE;

    /** {@code nanos} is a {@link System#nanoTime} value. */
    Throughput(long nanos) {
        healthyAt = nanos;
        samples.add(new Sample(nanos, 0, 0));
    }

    void add(List<MirrorTopic> mirrors, long nanos) {
        long bytes = samples.getLast().bytes();
        long gain = samples.getLast().gain();
        Map<ClusterImage.PartitionKey, CopyStatus> now = new HashMap<>();
        for (CopyStatus status :
                mirrors.stream().flatMap(mirror -> mirror.partitions().stream()).toList()) {
            ClusterImage.PartitionKey key = new ClusterImage.PartitionKey(status.topicId(), status.partition());
            now.put(key, status);
            CopyStatus old = before.get(key);
            if (old != null) {
                bytes += Math.max(0, status.copiedBytes() - old.copiedBytes()); // a new leader counts from 0
                // A mirror's first step is a jump to the source's start offset.
                if (old.end() > 0 && old.lag().isPresent() && status.lag().isPresent()) {
                    gain += old.lag().getAsLong() - status.lag().getAsLong();
                }
            }
        }
        before = now;
        samples.add(new Sample(nanos, bytes, gain));
        while (samples.size() > 2 && nanos - samples.getFirst().nanos() > WINDOW_NANOS) {
            samples.removeFirst();
        }
        if (LinkViews.failing(mirrors) == 0) {
            healthyAt = nanos;
        }
        Sample first = samples.getFirst();
        double seconds = Math.max(1, nanos - first.nanos()) / 1e9;
        stats = new Stats(
                Math.round((bytes - first.bytes()) / seconds),
                (gain - first.gain()) / seconds,
                nanos - healthyAt > LASTING_NANOS);
    }

    Stats stats() {
        return stats;
    }
}
