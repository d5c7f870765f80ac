package io.gokafka.broker.security.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.config.LineFormat;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AuditTest {
    private static final AuditEvent EVENT = new AuditEvent(
            true, "a\" outcome=x\n", "::1", "", "Fetch", Optional.of(Right.topic(Operation.READ, "t")), "");

    @TempDir
    Path folder;

    private Instant now = Instant.EPOCH;

    @Test
    void refusalsBeyondTheBudgetAreCountedAndHideNoOtherUser() throws IOException {
        String log = written(LineFormat.TEXT, audit -> {
            IntStream.range(0, 20_000).forEach(i -> audit.refused(refusal("eve", "h", "client" + i)));
            audit.refused(refusal("bob", "h", ""));
        });
        assertTrue(log.length() < 40_000, () -> log.length() + " bytes");
        assertTrue(log.contains("user=bob"));
        long shown = log.lines().filter(line -> line.contains("client=client")).count();
        assertTrue(log.endsWith("outcome=refused user=eve dropped=" + (20_000 - shown) + "\n"));
    }

    @Test
    void manyAddressesAndLoginsShareTheBudgetOfTheBroker() throws IOException {
        String log = written(
                LineFormat.TEXT,
                audit -> IntStream.range(0, 20_000).forEach(i -> {
                    audit.refused(
                            new AuditEvent(false, "\0".repeat(300), "h" + i, "", "Login", Optional.empty(), "wrong"));
                    audit.repeated(new AuditEvent(true, "user" + i, "h", "", "Login", Optional.empty(), "PLAIN"));
                }));
        assertTrue(log.length() < 800_000, () -> log.length() + " bytes");
    }

    @Test
    void noAmountOfOtherLinesRotatesAChangeAway() throws IOException {
        for (LineFormat format : LineFormat.values()) {
            Path file = folder.resolve(format.name());
            Audit audit = new Audit(Optional.of(new AuditFile(file, format, 1)), () -> now);
            audit.change(EVENT, ChangeKind.ADMIN);
            audit.flush();
            String change = Files.readString(file);
            for (int i = 0; i < 30; i++) {
                audit.refused(new AuditEvent(false, "eve", "h", "", "Login", Optional.empty(), i + " change=admin"));
                audit.refused(
                        new AuditEvent(false, "eve", "h", "", "Login", Optional.empty(), i + "\",\"change\":\"admin"));
                audit.change(EVENT, ChangeKind.GROUP);
                audit.flush();
            }
            List<String> kept = new ArrayList<>();
            try (Stream<Path> files = Files.list(folder)) {
                for (Path each : files.filter(path -> path.toString().startsWith(file + ".changes"))
                        .toList()) {
                    kept.add(Files.readString(each));
                }
            }
            assertEquals(change, String.join("", kept));
        }
    }

    @Test
    void aBurstOfLongChangesIsWrittenWhole() throws IOException {
        AuditEvent change =
                new AuditEvent(true, "ann", "h", "", "AlterTopicConfig", EVENT.right(), "x".repeat(60_000) + "end");
        String log = written(
                LineFormat.TEXT, audit -> IntStream.range(0, 250).forEach(_ -> audit.change(change, ChangeKind.ADMIN)));
        assertEquals(
                250,
                log.lines().filter(line -> line.endsWith("end change=admin")).count());
    }

    @Test
    void aChangeThatCannotBeKeptIsRefused() throws IOException {
        Path file = folder.resolve("log");
        Audit audit = new Audit(Optional.of(new AuditFile(file, LineFormat.TEXT)), () -> now);
        Files.delete(file);
        Files.createDirectory(file);
        AuditEvent change =
                new AuditEvent(true, "ann", "h", "", "AlterTopicConfig", EVENT.right(), "x".repeat(13 << 20));
        audit.change(change, ChangeKind.ADMIN);
        assertThrows(RequestException.class, () -> audit.change(EVENT, ChangeKind.ADMIN));
        Files.delete(file);
        audit.flush();
        audit.change(EVENT, ChangeKind.ADMIN);
        assertTrue(Files.size(file) > 13 << 20);
    }

    private static AuditEvent refusal(String user, String host, String clientId) {
        return new AuditEvent(false, user, host, clientId, "Metadata", EVENT.right(), "");
    }

    @Test
    void changesAreWrittenEachTimeAndReadsOnceAMinute() throws IOException {
        assertEquals(
                4,
                written(LineFormat.TEXT, audit -> {
                            audit.change(EVENT, ChangeKind.ADMIN);
                            audit.change(EVENT, ChangeKind.ADMIN);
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
                        + " host=::1 request=Fetch operation=read resource=topic name=t change=admin\n",
                written(LineFormat.TEXT, audit -> audit.change(EVENT, ChangeKind.ADMIN)));
        assertTrue(written(LineFormat.JSON, audit -> audit.change(EVENT, ChangeKind.ADMIN))
                .contains("\"outcome\":\"allowed\",\"user\":" + user + ",\"host\""));
    }

    @Test
    void fullFileIsKeptUnderAnotherName() throws IOException {
        try (RandomAccessFile full = new RandomAccessFile(folder.resolve("TEXT").toFile(), "rw")) {
            full.setLength(64 << 20);
        }
        assertTrue(written(LineFormat.TEXT, audit -> audit.change(EVENT, ChangeKind.ADMIN))
                .startsWith("time="));
        assertEquals(64 << 20, Files.size(folder.resolve("TEXT.1")));
    }

    private String written(LineFormat format, Consumer<Audit> events) throws IOException {
        Audit audit = new Audit(Optional.of(new AuditFile(folder.resolve(format.name()), format)), () -> now);
        events.accept(audit);
        audit.close();
        return Files.readString(folder.resolve(format.name()));
    }
}
