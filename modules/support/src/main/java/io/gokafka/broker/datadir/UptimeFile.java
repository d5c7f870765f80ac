package io.gokafka.broker.datadir;

import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.clock.ClusterClock;
import io.gokafka.broker.clock.Uptime;
import io.gokafka.broker.clock.Uptime.Span;
import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a broker's {@link Uptime} up to date, in its clock and in the file {@code uptime}. Each line of the file has two times: the first
 * and last time of service, then the clock's last step back, then the outages.
 *
 * <p>Not thread-safe.
 */
public final class UptimeFile {
    private static final System.Logger LOG = System.getLogger(UptimeFile.class.getName());
    private static final long STORE_INTERVAL_MILLIS = Duration.ofMinutes(10).toMillis();

    private final Path file;
    private final ClusterClock clock;
    private Optional<Uptime> uptime;
    private boolean isInterrupted = true;
    private long storedAt;

    /** Reads the file of a data directory. A corrupt file counts as missing. */
    public UptimeFile(Path directory, ClusterClock clock) {
        this.file = directory.resolve("uptime");
        this.clock = clock;
        this.uptime = read(file);
        this.storedAt = uptime.map(Uptime::last).orElse(0L);
    }

    /** Records whether the broker is serving clients. May block on the disk, and logs a failed write. */
    public void note(boolean isServing) {
        long now = clock.reachedMillis();
        // The earlier of two clocks may have stood still during an outage. Its correction must not count as service.
        if (!isServing || now == BrokerClock.UNKNOWN || clock.doubt().toHours() > 0) {
            isInterrupted = true;
            clock.setUptime(Optional.empty());
            return;
        }
        Uptime next = uptime.orElseGet(() -> Uptime.beginningAt(now)).servingAt(now, isInterrupted);
        isInterrupted = false;
        uptime = Optional.of(next);
        clock.setUptime(uptime);
        if (Math.abs(now - storedAt) >= STORE_INTERVAL_MILLIS) {
            storedAt = now;
            store(next);
        }
    }

    private void store(Uptime next) {
        StringBuilder text = new StringBuilder(line(new Span(next.first(), next.last())) + line(next.setBack()));
        next.outages().forEach(outage -> text.append(line(outage)));
        try {
            IdentityFile.replace(file, text.toString());
        } catch (RuntimeException e) {
            LOG.log(Level.INFO, "Failed to write {0}, will retry: {1}", file, e.getMessage());
        }
    }

    private static String line(Span span) {
        return span.start() + " " + span.end() + "\n";
    }

    private static Optional<Uptime> read(Path file) {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        try {
            List<Span> spans = new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(" ", 2))
                    .map(times -> new Span(Long.parseLong(times[0]), Long.parseLong(times[1])))
                    .toList();
            Span all = spans.get(0);
            return Optional.of(new Uptime(all.start(), all.end(), spans.get(1), spans.subList(2, spans.size())));
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
            LOG.log(Level.WARNING, "Failed to read {0}, re-creating it: {1}", file, FileErrors.explain(e));
            return Optional.empty();
        }
    }
}
