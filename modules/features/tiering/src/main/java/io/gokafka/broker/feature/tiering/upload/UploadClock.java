package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.broker.feature.tiering.store.ObjectBuilder;
import io.gokafka.broker.partition.PartitionTier;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.topic.TopicConfig;
import java.time.Duration;

/**
 * Decides when a leader uploads: when an object is full, its records have waited long enough, or something is waiting for it. Used for one
 * term of one partition. Not thread-safe.
 */
final class UploadClock {
    private static final Duration MAX_WAIT = Duration.ofHours(1);

    private static final Duration WAIT_ON_FULL_DISK = Duration.ofSeconds(10);

    /** No setting makes a partition upload small objects more often than this. */
    private static final Duration MIN_WAIT = Duration.ofSeconds(1);

    private final TopicLog partition;
    private long pendingBytes;
    private long countedBytes;
    private long pendingSince = System.nanoTime();

    UploadClock(TopicLog partition) {
        this.partition = partition;
        this.countedBytes = partition.tier().committedBytes();
        this.pendingBytes = partition.tier().pending().bytes();
    }

    boolean isDue() {
        PartitionTier tier = partition.tier();
        TopicConfig config = partition.config();
        long counted = tier.committedBytes();
        pendingBytes += counted - countedBytes;
        countedBytes = counted;
        long next = tier.nextOffset();
        long stable = partition.reader().lastStableOffset();
        if (next >= stable) {
            pendingSince = System.nanoTime();
            return false;
        }
        Duration waited = Duration.ofNanos(System.nanoTime() - pendingSince);
        if (pendingBytes >= ObjectBuilder.MAX_BYTES || tier.isUploadWanted() || waited.compareTo(MAX_WAIT) >= 0) {
            return true;
        }
        return waited.compareTo(MIN_WAIT) >= 0
                && (waited.compareTo(config.log().segmentAge()) >= 0
                        || (waited.compareTo(WAIT_ON_FULL_DISK) >= 0 && tier.freesAllUploaded())
                        || tier.pending().beginsInClosedSegment()
                        || tier.localStartBy(config, stable) > next);
    }

    /** Whether an open transaction is holding back a full object. Call after {@link #isDue}. */
    boolean isHeldBack() {
        return pendingBytes >= ObjectBuilder.MAX_BYTES
                && partition.reader().lastStableOffset() < partition.reader().highWatermark();
    }

    /** Records that an object was listed. The byte count starts as an estimate, and is exact once no records are pending. */
    void uploaded(long bytes) {
        PartitionTier tier = partition.tier();
        if (tier.nextOffset() >= partition.reader().highWatermark()) {
            countedBytes = tier.committedBytes();
            pendingBytes = 0;
        } else {
            pendingBytes = bytes < ObjectBuilder.MAX_BYTES / 2
                    ? Math.min(pendingBytes - bytes, tier.pending().bytes())
                    : pendingBytes - bytes;
        }
        pendingBytes = Math.max(0, pendingBytes);
        pendingSince = System.nanoTime();
    }
}
