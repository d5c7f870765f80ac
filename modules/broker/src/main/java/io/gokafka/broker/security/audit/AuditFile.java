package io.gokafka.broker.security.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.config.ConfigException;
import io.gokafka.broker.config.LineFormat;
import io.gokafka.broker.http.Json;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The audit log's file. At 64 MiB it becomes {@code NAME.1}, and seven such files are kept. It is opened for each write, so that other
 * tools may move it away. Lines are not synced. When the disk is too slow, lines are dropped, changes last, and the file says how many.
 *
 * <p>Threading: safe for use by several threads. Only {@link #flush} touches the disk.
 */
public final class AuditFile implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(AuditFile.class.getName());
    private static final long MAX_BYTES = 64 << 20;
    private static final int OLD_FILES = 7;
    private static final int MAX_WAITING = 4 << 20;

    private final Path file;
    private final LineFormat format;
    private final Object writing = new Object();
    private StringBuilder waiting = new StringBuilder();
    private long dropped;
    private boolean failing;

    /** Makes the file, for its owner alone; throws {@link ConfigException} when it cannot be written. */
    public AuditFile(Path file, LineFormat format) {
        this.file = file;
        this.format = format;
        try {
            append("");
        } catch (IOException e) {
            throw new ConfigException(
                    "audit-log " + file + " cannot be written: " + e + "; name a file in a folder that exists");
        }
    }

    void add(Instant time, AuditEvent event, boolean isChange) {
        String line = line(time, event.fields());
        synchronized (this) {
            if (waiting.length() > (isChange ? 2 * MAX_WAITING : MAX_WAITING)) {
                dropped++;
                return;
            }
            if (dropped > 0) {
                waiting.append(line(time, Map.of("dropped", Long.toString(dropped))));
                dropped = 0;
            }
            waiting.append(line);
        }
    }

    private String line(Instant time, Map<String, String> fields) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("time", time.truncatedTo(ChronoUnit.MILLIS).toString());
        all.putAll(fields);
        return format == LineFormat.JSON ? Json.of(all) : AuditEvent.text(all) + "\n";
    }

    /** Writes what waits. What cannot be written waits for the next call. */
    public void flush() {
        synchronized (writing) {
            String lines = peek();
            if (lines.isEmpty()) {
                return;
            }
            try {
                rotateIfFull();
                append(lines);
                written(lines.length());
                failing = false;
            } catch (IOException e) {
                LOG.log(
                        failing ? Level.DEBUG : Level.ERROR,
                        "audit-log {0} cannot be written: {1}",
                        file,
                        e.toString());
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

    /** A stream, not a channel, which an interrupt would close halfway. */
    private void append(String lines) throws IOException {
        if (!Files.exists(file)
                && file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        try (OutputStream out = new FileOutputStream(file.toFile(), true)) {
            out.write(lines.getBytes(UTF_8));
        }
    }

    private void rotateIfFull() throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || Files.size(file) < MAX_BYTES) {
            return;
        }
        for (int age = OLD_FILES - 1; age >= 0; age--) {
            if (Files.exists(aged(age))) {
                Files.move(aged(age), aged(age + 1), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private Path aged(int age) {
        return age == 0 ? file : file.resolveSibling(file.getFileName() + "." + age);
    }

    @Override
    public void close() {
        flush();
    }
}
