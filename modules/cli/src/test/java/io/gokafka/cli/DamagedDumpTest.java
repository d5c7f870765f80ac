package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A dump shows every readable batch of a damaged log exactly once. */
class DamagedDumpTest extends StoppedBrokerFixture {
    private static final List<String> ALL =
            List.of("a", "b", "v3", "v4", "v5", "v6", "v7", "v8", "v9", "v10", "v11", "v12");

    private List<String> values(int exitCode, String... more) {
        Shell.Result result = run(
                "dump",
                Stream.concat(Stream.of("--log", "orders-0", "--records", "--format", "=%v"), Stream.of(more))
                        .toArray(String[]::new));
        assertEquals(exitCode, result.code(), result.out() + result.err());
        return result.out()
                .lines()
                .filter(line -> line.matches("  =\\w+"))
                .map(line -> line.substring(3))
                .toList();
    }

    private static List<String> without(String lost) {
        return ALL.stream().filter(value -> !value.equals(lost)).toList();
    }

    /** Zeroes the record {@code v3} and some bytes before it. */
    private void overwrite(int before) throws IOException {
        for (Map.Entry<Path, ByteBuffer> file : contents().entrySet()) {
            byte[] bytes = file.getValue().array();
            int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("\4v3\0");
            if (at >= 0) {
                Arrays.fill(bytes, at + 1 - before, at + 3, (byte) 0);
                Files.write(file.getKey(), bytes);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "rocksdb"})
    void aDamagedRecordOrHeaderCostsOneBatch(String plugin) throws IOException {
        create(plugin, plugin);
        for (int before : new int[] {0, RecordBatch.HEADER_SIZE}) {
            Map<Path, ByteBuffer> whole = contents();
            overwrite(before);
            assertEquals(without("v3"), values(1));
            for (Map.Entry<Path, ByteBuffer> file : whole.entrySet()) {
                Files.write(file.getKey(), file.getValue().array());
            }
        }
    }

    @Test
    void aMissingSegmentOrManifestHidesNoOtherSegment() throws IOException {
        Files.delete(segment(0).resolveSibling("manifest"));
        assertEquals(ALL, values(1));
        assertEquals(List.of("v5", "v6"), values(1, "--from-offset", "4", "--max", "2"));
        Files.delete(segment(1));
        List<String> rest = values(1);
        assertTrue(rest.size() < ALL.size() && rest.containsAll(List.of("a", "v12")), rest.toString());
    }

    @Test
    void aLogThatWasSetAsideIsRead() throws IOException {
        Path log = directory.resolve("storage").resolve(ORDERS);
        Files.move(log, log.resolveSibling(ORDERS + "~damaged"));
        assertEquals(ALL, values(0, "--set-aside"));
    }
}
