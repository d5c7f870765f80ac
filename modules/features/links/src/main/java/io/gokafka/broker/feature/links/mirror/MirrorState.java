package io.gokafka.broker.feature.links.mirror;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.partition.state.CopyHistory;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** What the leader of a mirror partition has seen recently, and when it retries after a failure. Thread-safe. */
final class MirrorState {
    private static final long FIRST_PAUSE = Duration.ofMillis(50).toNanos();

    /** For a leader change at the source, or when this cluster is busy. Mirroring must resume soon afterward. */
    private static final long MAX_PAUSE = Duration.ofSeconds(1).toNanos();

    /** For a rejection by the source, or a full disk. */
    private static final long MAX_PAUSE_AFTER_REFUSAL = Duration.ofSeconds(5).toNanos();

    private record Seen(long start, long end, long askedAt) {}

    private final LongSupplier nanos;
    private Optional<Seen> source = Optional.empty();
    private Optional<MirrorStop> stop = Optional.empty();
    private Optional<String> error = Optional.empty();
    private long copiedBytes;
    private long pause;
    private long failedAt;

    /** @param nanos the monotonic clock */
    MirrorState(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Records the source's offsets, and when they were requested on the monotonic clock. */
    synchronized void saw(long start, long end, long askedAt) {
        source = Optional.of(new Seen(start, end, askedAt));
    }

    synchronized void succeeded(long bytes) {
        copiedBytes += bytes;
        error = Optional.empty();
        pause = 0;
    }

    synchronized void failed(Throwable why) {
        boolean lasts = why instanceof SourceException.Refused
                || why instanceof RequestException
                || why instanceof ConfigException;
        error = Optional.of(why.getMessage() == null ? why.toString() : why.getMessage());
        pause = Math.clamp(2 * pause, FIRST_PAUSE, lasts ? MAX_PAUSE_AFTER_REFUSAL : MAX_PAUSE);
        failedAt = nanos.getAsLong();
    }

    /** Records a failure and clears the stop. */
    synchronized void resumeAfter(Throwable why) {
        stop = Optional.empty();
        failed(why);
    }

    synchronized void stopped(MirrorStop why) {
        stop = Optional.of(why);
        error = Optional.empty();
        if (why.kind() == MirrorStop.Kind.SOURCE_LOST_RECORDS || why.kind() == MirrorStop.Kind.SOURCE_RECREATED) {
            source = Optional.empty(); // equal end offsets would prove nothing
        }
    }

    /** Call when an operator requests another attempt. */
    synchronized void resumed() {
        stop = Optional.empty();
        pause = 0;
    }

    synchronized boolean isStopped() {
        return stop.isPresent();
    }

    /** Whether the backoff after the last failure is still in effect. */
    synchronized boolean isBackingOff() {
        return pause > 0 && nanos.getAsLong() - failedAt < pause;
    }

    MirrorProgress progress(PartitionKey key, TopicLog partition) {
        long start = partition.reader().logStartOffset();
        long end = partition.reader().highWatermark();
        // Read after the end offset, so that any transaction open below it is seen.
        boolean hasOpenTransaction = partition.copy().hasOpenTransaction();
        Optional<CopyHistory.Seal> promotion = partition.copy().promotion();
        synchronized (this) {
            long now = nanos.getAsLong();
            boolean isCopy = promotion.isEmpty();
            return new MirrorProgress(
                    key.topic(),
                    key.partition(),
                    start,
                    end,
                    source.map(seen -> new MirrorProgress.SourceOffsets(
                            seen.start(), seen.end(), Duration.ofNanos(now - seen.askedAt()))),
                    isCopy && hasOpenTransaction,
                    promotion,
                    copiedBytes,
                    stop.filter(_ -> isCopy).map(why -> Stops.withChoice(why, hasOpenTransaction)),
                    error.filter(_ -> isCopy));
        }
    }
}
