package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WriteBuffersTest {
    @Test
    void anAppendThatGetsNoBufferWritesItsBatchesOneByOne(@TempDir Path root) throws IOException {
        LogDirectories directories = new LogDirectories(root);
        LogContext.Shared shared = LogContext.Shared.of(
                FileSettings.of(Settings.defaults()),
                root,
                JournalUse.WHEN_SHARED,
                BulkUse.WHEN_SHARED,
                UnsyncedLogs.open(directories),
                Clock.systemUTC());
        for (int i = 0; i < WriteBuffers.KEPT; i++) {
            assertTrue(shared.buffers().beginAppend().isPresent());
        }
        assertTrue(shared.buffers().beginAppend().isEmpty());
        try (FileStorage storage = new FileStorage(directories, shared)) {
            PartitionLog log = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT).log();
            log.append(1, List.of(Batches.of(1, "one"), Batches.of(1, "second"), Batches.of(1, "3")));
            try (LogSlice all = log.read(0, 3, 1000)) {
                assertEquals(List.of("one", "second", "3"), Batches.values(all));
            }
        }
    }
}
