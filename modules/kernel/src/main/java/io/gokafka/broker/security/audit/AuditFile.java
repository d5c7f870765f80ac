package io.gokafka.broker.security.audit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.LineFormat;
import io.gokafka.broker.http.Json;
import io.gokafka.common.file.FileErrors;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * The audit log file. At 64 MiB it is rotated to {@code NAME.1}, and seven rotated files are kept. Before the oldest is deleted, its
 * changes are copied to the files for their {@link ChangeKind}, so only other changes can push a change out. Lines are not fsynced. While
 * the file cannot be written, they are buffered in memory. If too many pile up, lines are dropped and counted, and administrators' changes
 * are rejected.
 *
 * <p>Threading: thread-safe. {@link #flush} does disk I/O, and so does {@link #addChange} when the backlog is large.
 */
public final class AuditFile implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(AuditFile.class.getName());
    private static final long MAX_BYTES = 64 << 20;

    /** The buffer limit in characters. Group changes may use twice as much, and administrators' changes three times as much. */
    private static final int MAX_WAITING = 4 << 20;

    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

    private final RotatingFiles files;
    private final LineFormat format;
    private final Object writing = new Object();
    private StringBuilder waiting = new StringBuilder();
    private long dropped;
    private volatile boolean failing;

    /** Whether {@link #awaitFlush} has timed out, and the write that held it up may still be running. */
    private volatile boolean stalled;

    /** Creates the file with owner-only permissions. Throws {@link ConfigException} if it cannot be written. */
    public AuditFile(Path file, LineFormat format) {
        this(file, format, MAX_BYTES);
    }

    AuditFile(Path file, LineFormat format, long fullAt) {
        files = new RotatingFiles(file, fullAt);
        this.format = format;
        try {
            files.append(new byte[0]);
        } catch (IOException e) {
            throw new ConfigException("cannot write audit-log " + file + ": " + FileErrors.explain(e)
                    + "; specify a file in an existing directory");
        }
    }

    void add(Instant time, Map<String, String> fields) {
        var _ = add(time, line(time, fields), MAX_WAITING);
    }

    /** Fails like {@link Audit#change}. */
    void addChange(Instant time, Map<String, String> fields, ChangeKind kind) {
        if (!failing && waitingCharacters() > MAX_WAITING) {
            flush();
        }
        int room = (kind == ChangeKind.ADMIN ? 3 : 2) * MAX_WAITING;
        if (!add(time, line(time, fields), failing ? room : Integer.MAX_VALUE) && kind == ChangeKind.ADMIN) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "this broker cannot write its audit-log, so it is rejecting changes; see the broker log for details");
        }
    }

    private synchronized boolean add(Instant time, String line, int room) {
        if (waiting.length() > room) {
            dropped++;
            return false;
        }
        if (dropped > 0) {
            waiting.append(line(time, Map.of("dropped", Long.toString(dropped))));
            dropped = 0;
        }
        waiting.append(line);
        return true;
    }

    private synchronized int waitingCharacters() {
        return waiting.length();
    }

    private String line(Instant time, Map<String, String> fields) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("time", time.truncatedTo(ChronoUnit.MILLIS).toString());
        all.putAll(fields);
        return format == LineFormat.JSON ? Json.of(all) : AuditEvent.text(all) + "\n";
    }

    /** Like {@link #flush}, but gives up on a stalled disk, which must not block the changes that would take this broker out of service. */
    void awaitFlush() {
        if (failing || stalled) {
            return;
        }
        try {
            stalled = !Thread.ofVirtual().name("audit-flush").start(this::flush).join(FLUSH_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Writes the buffered lines. Whatever cannot be written is kept for the next call. */
    public void flush() {
        synchronized (writing) {
            stalled = false;
            String lines = peek();
            if (lines.isEmpty()) {
                return;
            }
            try {
                rotateIfFull();
                files.append(lines.getBytes(UTF_8));
                written(lines.length());
                failing = false;
            } catch (IOException e) {
                LOG.log(
                        failing ? Level.DEBUG : Level.ERROR,
                        "Failed to write audit-log {0}: {1}",
                        files.file(),
                        FileErrors.explain(e));
                failing = true;
            }
        }
    }

    private synchronized String peek() {
        return waiting.toString();
    }

    private synchronized void written(int characters) {
        waiting = new StringBuilder(waiting.substring(characters));
    }

    private void rotateIfFull() throws IOException {
        if (!files.isFull()) {
            return;
        }
        if (Files.exists(files.oldest())) {
            for (ChangeKind kind : ChangeKind.values()) {
                keepChanges(kind);
            }
        }
        files.rotate();
    }

    private void keepChanges(ChangeKind kind) throws IOException {
        RotatingFiles kept = files.withSuffix(kind.suffix());
        if (kept.isFull()) {
            kept.rotate();
        }
        try (FileOutputStream out = kept.open()) {
            long size = Files.size(kept.file());
            try {
                copyChanges(kind, new BufferedOutputStream(out));
                out.getFD().sync();
            } catch (IOException e) {
                try (RandomAccessFile partial = new RandomAccessFile(kept.file().toFile(), "rw")) {
                    partial.setLength(size); // the next flush copies the lines again
                }
                throw e;
            }
        }
    }

    /** A client cannot forge the end of a line, because a value that contains a space or a quote is quoted, with its quotes escaped. */
    private void copyChanges(ChangeKind kind, OutputStream out) throws IOException {
        String textEnd = " " + AuditEvent.CHANGE + "=" + kind.text();
        String jsonEnd = ",\"" + AuditEvent.CHANGE + "\":\"" + kind.text() + "\"}";
        // Latin-1 preserves the bytes.
        try (BufferedReader in = new BufferedReader(
                new InputStreamReader(new FileInputStream(files.oldest().toFile()), ISO_8859_1))) {
            long lines = 0;
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.endsWith(textEnd) || line.endsWith(jsonEnd)) {
                    out.write((line + "\n").getBytes(ISO_8859_1));
                }
                if (++lines % 1000 == 0) {
                    LockSupport.parkNanos(1); // yields the carrier thread to other virtual threads
                }
            }
        }
        out.flush();
    }

    @Override
    public void close() {
        flush();
    }
}
