package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.StorageException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Tells whether most live bytes of a file will expire soon, by {@link io.gokafka.api.storage.PartitionLog#expectDrops}. A forecast reads the file's
 * chunks, so forecasts are remembered for a while. A wrong forecast costs space or a copy, and never an entry.
 *
 * <p>For one thread.
 */
final class ExpiryForecast {
    /** After this time, a raised retention is noticed. */
    static final Duration MAX_AGE = Duration.ofHours(1);

    /** A log that the starting broker has not opened yet counts as expiring for this long. */
    private static final Duration OPENING_TIME = Duration.ofMinutes(2);

    private record Forecast(boolean expires, long liveBytes, long validUntil) {
        /** The share of the lasting bytes grows as the other bytes expire. */
        boolean holdsFor(FileUsage file) {
            return expires ? file.liveBytes() >= liveBytes - liveBytes / 4 : file.liveBytes() == liveBytes;
        }
    }

    private final OffsetIndex index;
    private final Logs logs;
    private final LongSupplier steadyMillis;
    private final long startedAt;
    private final long allOpenAt;
    private final Map<Integer, Forecast> forecasts = new HashMap<>();

    /** By the log's number, as the next field. Both are filled on demand, and last for one survey. */
    private final Map<Long, StoredLog> byNumber = new HashMap<>();

    private final Map<Long, Long> expiringBelow = new HashMap<>();
    private Liveness liveness = new Liveness(List.of());

    ExpiryForecast(OffsetIndex index, Logs logs, Engine.Options options) {
        this.index = index;
        this.logs = logs;
        this.steadyMillis = options::steadyMillis;
        this.startedAt = options.steadyMillis();
        this.allOpenAt = startedAt + (options.inBackground() ? OPENING_TIME.toMillis() : 0);
    }

    void surveyed(Liveness present) {
        long now = steadyMillis.getAsLong();
        liveness = present;
        forecasts.values().removeIf(forecast -> now - forecast.validUntil() >= 0);
        byNumber.clear();
        expiringBelow.clear();
    }

    boolean expiresSoon(FileUsage file) {
        Forecast forecast = forecasts.get(file.file());
        if (forecast == null || !forecast.holdsFor(file)) {
            long now = steadyMillis.getAsLong();
            boolean expires = expiringBytes(file.file()) > file.liveBytes() / 2;
            // A forecast from just after the start may lack logs, and is soon made again.
            long lifetime = Math.min(now - startedAt, (expires ? MAX_AGE : RewritePolicy.SETTLED).toMillis());
            forecast = new Forecast(expires, file.liveBytes(), now + lifetime);
            forecasts.put(file.file(), forecast);
        }
        return forecast.expires();
    }

    private long expiringBytes(int file) {
        return FileChunks.read(index, file).map(FileChunks::own).orElse(List.of()).stream()
                .filter(liveness::isLive)
                .filter(chunk -> liveness.liveEntries(chunk).firstIndex()
                        < expiringBelow.computeIfAbsent(chunk.log(), this::ask))
                .mapToLong(ChunkSummary::storedBytes)
                .sum();
    }

    private long ask(long number) {
        if (byNumber.isEmpty()) {
            logs.all().forEach(log -> byNumber.put(log.image().number(), log));
        }
        StoredLog log = byNumber.get(number);
        if (log == null) {
            return Long.MAX_VALUE; // deleted since the survey
        }
        try {
            return log.expectedDrops()
                    .map(LongSupplier::getAsLong)
                    .orElse(steadyMillis.getAsLong() - allOpenAt < 0 ? Long.MAX_VALUE : 0);
        } catch (StorageException _) {
            return 0; // retention does not shorten a closed or damaged log
        }
    }
}
