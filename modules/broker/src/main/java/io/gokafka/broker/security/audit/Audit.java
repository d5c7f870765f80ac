package io.gokafka.broker.security.audit;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * Decides what is written down. Each change is. Reads, writes, logins and refusals are written once a minute while they repeat, so the log
 * does not grow with the traffic. Refusals also go to the broker's log, at most twenty in ten seconds.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class Audit {
    private static final System.Logger LOG = System.getLogger(Audit.class.getName());
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long LOG_WINDOW = Duration.ofSeconds(10).toMillis();
    private static final int LOG_LINES = 20;
    private static final long MOST_REMEMBERED_BYTES = 16 << 20;

    /** The events of one minute. */
    private record Seen(long minute, Set<AuditEvent> events, AtomicLong bytes) {
        Seen(long minute) {
            this(minute, ConcurrentHashMap.newKeySet(), new AtomicLong());
        }
    }

    private final Optional<AuditFile> file;
    private final InstantSource clock;
    private final LongAdder refusals = new LongAdder();
    private volatile Seen seen = new Seen(0);
    private long window;
    private int logged;
    private long leftOut;

    /** Without a file, only refusals are logged. */
    public Audit(Optional<AuditFile> file, InstantSource clock) {
        this.file = file;
        this.clock = clock;
    }

    /** Whether there is an audit log. */
    public boolean isOn() {
        return file.isPresent();
    }

    /** How many logins, connections and rights were refused since the start. */
    public long refusals() {
        return refusals.sum();
    }

    /** Writes a change down. */
    public void change(AuditEvent event) {
        file.ifPresent(out -> out.add(clock.instant(), event, true));
    }

    /** Writes something down unless that was done in this minute. */
    public void repeated(AuditEvent event) {
        if (file.isPresent() && isNew(event)) {
            file.get().add(clock.instant(), event, false);
        }
    }

    /** Writes a refusal down, and logs it, unless that was done in this minute. */
    public void refused(AuditEvent event) {
        refusals.increment();
        if (isNew(event)) {
            file.ifPresent(out -> out.add(clock.instant(), event, false));
            log(event);
        }
    }

    private boolean isNew(AuditEvent event) {
        long minute = clock.millis() / MINUTE;
        Seen now = seen;
        if (now.minute() != minute || now.bytes().get() > MOST_REMEMBERED_BYTES) {
            now = new Seen(minute);
            seen = now;
        }
        boolean isNew = !now.events().contains(event) && now.events().add(event);
        if (isNew) {
            now.bytes().addAndGet(event.weight());
        }
        return isNew;
    }

    private synchronized void log(AuditEvent event) {
        long now = clock.millis() / LOG_WINDOW;
        if (now != window) {
            window = now;
            logged = 0;
        }
        if (logged == LOG_LINES) {
            leftOut++;
            return;
        }
        logged++;
        LOG.log(
                Level.WARNING,
                "{0}{1}",
                AuditEvent.text(event.fields()),
                leftOut == 0 ? "" : " (and " + leftOut + " refusals before it that are not shown)");
        leftOut = 0;
    }
}
