package io.gokafka.broker.security.audit;

import io.gokafka.api.request.RequestException;
import io.gokafka.broker.text.Printable;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * Decides what goes into the audit log. Every change is logged in full. Repeated reads, writes, authentications and denials are logged once
 * per minute, within a {@link Budget}. Denials also go to the broker's log, at most twenty every ten seconds.
 *
 * <p>Threading: thread-safe.
 */
public final class Audit {
    private static final System.Logger LOG = System.getLogger(Audit.class.getName());
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long LOG_WINDOW = Duration.ofSeconds(10).toMillis();
    private static final int LOG_LINES = 20;
    private static final long COUNTS_EVERY = Duration.ofSeconds(1).toMillis();

    private final Budget refusedBudget = new Budget(256 << 10);
    private final Budget loginBudget = new Budget(512 << 10);
    private final Budget accessBudget = new Budget(8 << 20);
    private final Budget progressBudget = new Budget(1 << 20);
    private final Optional<AuditFile> file;
    private final InstantSource clock;
    private final LongAdder refusals = new LongAdder();
    private long countedAt;
    private long window;
    private int logged;
    private long leftOut;

    /** Without a file, only denials are logged. */
    public Audit(Optional<AuditFile> file, InstantSource clock) {
        this.file = file;
        this.clock = clock;
    }

    /** Whether there is an audit log. */
    public boolean isOn() {
        return file.isPresent();
    }

    /** The number of rejected authentications, connections and permission checks since startup. */
    public long refusals() {
        return refusals.sum();
    }

    /**
     * Audits a change. May block on the disk during a very large burst of changes.
     *
     * @throws RequestException {@code OVERLOADED} if the file has been failing for so long that an administrator's change cannot be
     *     recorded. The change must then not be made
     */
    public void change(AuditEvent event, ChangeKind kind) {
        file.ifPresent(out -> out.addChange(clock.instant(), event.fields(kind), kind));
    }

    /** Blocks until the audited changes are in the file, where they survive a crash of the broker, but for at most a second. */
    public void awaitWritten() {
        file.ifPresent(AuditFile::awaitFlush);
    }

    /** Audits an authentication, a read or a write, unless it has already been logged this minute. */
    public void repeated(AuditEvent event) {
        addWithin(event.right().isPresent() ? accessBudget : loginBudget, event);
    }

    /** Audits a commit that looks like normal consumer progress. Commits have their own budget, since there can be a great many. */
    public void progress(AuditEvent event) {
        addWithin(progressBudget, event);
    }

    private void addWithin(Budget budget, AuditEvent event) {
        if (file.isPresent() && budget.admits(event, clock.millis() / MINUTE)) {
            file.get().add(clock.instant(), event.fields());
        }
    }

    /** Audits a denial and writes it to the broker's log, unless it has already been logged this minute. */
    public void refused(AuditEvent event) {
        refusals.increment();
        if (refusedBudget.admits(event, clock.millis() / MINUTE)) {
            file.ifPresent(out -> out.add(clock.instant(), event.fields()));
            log(event);
        }
    }

    /** Writes the buffered lines to the file and, once per second, the counts of events that exceeded the budgets. */
    public void flush() {
        if (areCountsDue()) {
            addCounts();
        }
        file.ifPresent(AuditFile::flush);
    }

    /** Writes everything that is buffered. */
    public void close() {
        addCounts();
        file.ifPresent(AuditFile::close);
    }

    private synchronized boolean areCountsDue() {
        long now = clock.millis() / COUNTS_EVERY;
        boolean isDue = now != countedAt;
        countedAt = now;
        return isDue;
    }

    private void addCounts() {
        addCounts(refusedBudget, "refused");
        addCounts(loginBudget, "allowed");
        addCounts(accessBudget, "allowed");
        addCounts(progressBudget, "allowed");
    }

    private void addCounts(Budget budget, String outcome) {
        for (Budget.Dropped dropped : budget.takeDropped()) {
            Map<String, String> fields = new LinkedHashMap<>();
            fields.put("outcome", outcome);
            fields.put("user", Printable.text(dropped.source().user()));
            fields.put("host", dropped.source().host());
            fields.put("dropped", Long.toString(dropped.count()));
            fields.values().removeIf(String::isEmpty);
            file.ifPresent(out -> out.add(clock.instant(), fields));
        }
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
                leftOut == 0 ? "" : " (" + leftOut + " earlier denials not shown)");
        leftOut = 0;
    }
}
