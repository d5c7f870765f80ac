package io.gokafka.broker.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.Finding;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.storage.file.Journaling;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerificationTest {
    private static final LogId TORN = new LogId("torn-0");
    private static final LogId FLIPPED = new LogId("flipped-0");

    /** Records the verified logs and their findings. */
    private static final class Heard implements Verification.Listener {
        private final List<LogId> logs = new ArrayList<>();
        private final Map<LogId, Finding.Kind> found = new TreeMap<>();

        @Override
        public void log(LogId id) {
            logs.add(id);
        }

        @Override
        public void checked(long bytes) {}

        @Override
        public void found(Optional<LogId> log, Finding finding) {
            found.put(log.orElseThrow(), finding.kind());
        }
    }

    @TempDir
    Path root;

    @Test
    void logThatOnlyAStartCanOpenDoesNotKeepTheOthersFromBeingVerified() throws IOException {
        Path running = Files.createDirectory(root.resolve("running"));
        Path crashed = root.resolve("crashed");
        try (Storage logs = World.open(Journaling.provider(), running)) {
            write(logs, FLIPPED).close();
            ReplicaStore torn = write(logs, TORN);
            World.copy(running, crashed);
            torn.close();
        }
        change(crashed, TORN, bytes -> Arrays.copyOf(bytes, bytes.length / 2)); // the journal has all of it
        change(crashed, FLIPPED, bytes -> {
            bytes[bytes.length - 1] ^= 1;
            return bytes;
        });

        Heard heard = new Heard();
        try (StorageInspection inspection = World.provider("file")
                .inspect(new StorageContext(crashed, World.SETTINGS, Clock.systemUTC()))
                .orElseThrow()) {
            new Verification(inspection, heard).logs(List.of(TORN, FLIPPED));
        }

        assertEquals(List.of(TORN, FLIPPED), heard.logs);
        assertEquals(Map.of(TORN, Finding.Kind.CRASH, FLIPPED, Finding.Kind.DAMAGED), heard.found);
    }

    private static ReplicaStore write(Storage logs, LogId id) {
        ReplicaStore store = logs.open(id, World.CONFIG);
        store.log().append(1, List.of(Batches.of(1, "a"), Batches.of(1, "b"), Batches.of(1, "c")));
        store.log().sync();
        return store;
    }

    private interface Change {
        byte[] of(byte[] bytes);
    }

    private static void change(Path folder, LogId id, Change change) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(id.value()))) {
            Path segment = files.filter(file -> file.toString().endsWith(".log"))
                    .findFirst()
                    .orElseThrow();
            Files.write(segment, change.of(Files.readAllBytes(segment)));
        }
    }
}
