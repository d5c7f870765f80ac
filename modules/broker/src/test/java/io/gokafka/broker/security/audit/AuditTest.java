package io.gokafka.broker.security.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.config.LineFormat;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditTest {
    private static final AuditEvent EVENT = new AuditEvent(
            true, "a\" outcome=x\n", "::1", "", "Fetch", Optional.of(Right.topic(Operation.READ, "t")), "");

    @TempDir
    Path folder;

    private Instant now = Instant.EPOCH;

    @Test
    void changesAreWrittenEachTimeAndReadsOnceAMinute() throws IOException {
        assertEquals(
                4,
                written(LineFormat.TEXT, audit -> {
                            audit.change(EVENT);
                            audit.change(EVENT);
                            audit.repeated(EVENT);
                            audit.repeated(EVENT);
                            now = now.plusSeconds(60);
                            audit.repeated(EVENT);
                        })
                        .lines()
                        .count());
    }

    @Test
    void namesCannotForgeFieldsOrLines() throws IOException {
        String user = "\"a\\\" outcome=x\\\\u000a\"";
        assertEquals(
                "time=1970-01-01T00:00:00Z outcome=allowed user=" + user
                        + " host=::1 request=Fetch operation=read resource=topic name=t\n",
                written(LineFormat.TEXT, audit -> audit.change(EVENT)));
        assertTrue(written(LineFormat.JSON, audit -> audit.change(EVENT))
                .contains("\"outcome\":\"allowed\",\"user\":" + user + ",\"host\""));
    }

    @Test
    void fullFileIsKeptUnderAnotherName() throws IOException {
        try (RandomAccessFile full = new RandomAccessFile(folder.resolve("TEXT").toFile(), "rw")) {
            full.setLength(64 << 20);
        }
        assertTrue(written(LineFormat.TEXT, audit -> audit.change(EVENT)).startsWith("time="));
        assertEquals(64 << 20, Files.size(folder.resolve("TEXT.1")));
    }

    private String written(LineFormat format, Consumer<Audit> events) throws IOException {
        try (AuditFile file = new AuditFile(folder.resolve(format.name()), format)) {
            events.accept(new Audit(Optional.of(file), () -> now));
        }
        return Files.readString(folder.resolve(format.name()));
    }
}
