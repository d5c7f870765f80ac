package io.gokafka.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The fuzzer finds each kind of fault in a small parser: a count of four bytes, and so many bytes. */
@Tag("slow")
class FuzzerTest {
    @TempDir
    Path folder;

    private final Properties properties = new Properties();

    private static byte[] parse(byte[] input) throws IOException {
        if (input.length < 4 || count(input) != input.length - 4) {
            throw new IOException("the count is wrong");
        }
        return Arrays.copyOfRange(input, 4, input.length);
    }

    private static int count(byte[] input) {
        return input.length < 4 ? 0 : ByteBuffer.wrap(input).getInt();
    }

    private static byte[] write(byte[] value) {
        return ByteBuffer.allocate(4 + value.length)
                .putInt(value.length)
                .put(value)
                .array();
    }

    private static Fuzz<byte[]> fuzz(Fuzz.Parser<byte[], byte[]> parser) {
        return Fuzz.of("toy", parser)
                .refusesWith(IOException.class)
                .samples(List.of(write(new byte[8])))
                .inputs(500);
    }

    private String failure(Fuzz<byte[]> fuzz) {
        properties.setProperty("fuzz.folder", folder.toString());
        return String.valueOf(
                assertThrows(AssertionError.class, () -> new Campaign<>(fuzz, properties).run(Duration.ofSeconds(1)))
                        .getMessage());
    }

    private void assertFinds(String kind, Fuzz<byte[]> fuzz) {
        String message = failure(fuzz);
        assertTrue(message.contains(kind), message);
    }

    @Test
    void rightParserPasses() throws Exception {
        new Campaign<>(fuzz(FuzzerTest::parse).writesWith(FuzzerTest::write), properties).run();
    }

    @Test
    void missingBoundIsFoundShrunkAndReplayed() {
        Fuzz<byte[]> fuzz = fuzz(input -> input[3] == 0 ? input : parse(input));
        String message = failure(fuzz);
        assertTrue(message.contains("-Dfuzz.seed=1: unnamed error: java.lang.ArrayIndexOutOfBoundsException"), message);
        assertTrue(message.contains("input: hex(\"\")"), message);

        properties.setProperty("fuzz.input", message.substring(message.lastIndexOf('=') + 1));
        assertFinds("ArrayIndexOutOfBoundsException", fuzz.inputs(0));
    }

    @Test
    void allocationByAClaimedSizeIsFound() {
        assertFinds(
                "too much memory",
                fuzz(input -> Arrays.copyOf(new byte[Math.clamp(count(input), 0, 4 << 20)], parse(input).length)));
    }

    @Test
    void defectBehindANamedErrorIsFound() {
        assertFinds("defect behind a named error", fuzz(input -> {
            try {
                return input[3] == 0 ? input : parse(input);
            } catch (RuntimeException e) {
                throw new IOException("damaged", e);
            }
        }));
    }

    @Test
    void recursionAsDeepAsTheInputIsFound() {
        assertFinds("StackOverflowError", fuzz(input -> depth(input.length) < 0 ? input : parse(input)));
    }

    private static int depth(int left) {
        return left == 0 ? 0 : 1 + depth(left - 1);
    }

    @Test
    void slowParserIsFound() {
        Verdict verdict = new Judge<>(fuzz(input -> {
                    long end = Judge.THREADS.getCurrentThreadCpuTime() + 260_000_000;
                    while (Judge.THREADS.getCurrentThreadCpuTime() < end) {
                        Thread.onSpinWait();
                    }
                    return input;
                }))
                .judge(new byte[0]);
        assertTrue(verdict instanceof Verdict.Fault fault && fault.kind().equals(Judge.TOO_SLOW), verdict.toString());
    }

    @Test
    void hangIsFound() {
        assertFinds(
                "hang",
                fuzz(input -> {
                            while (!Thread.currentThread().isInterrupted()) {
                                Thread.onSpinWait();
                            }
                            return input;
                        })
                        .inputs(0));
    }

    @Test
    void writerThatLosesABitIsFound() {
        assertFinds(
                "changed by a round trip",
                fuzz(FuzzerTest::parse).writesWith(value -> write(new String(value, UTF_8).getBytes(UTF_8))));
    }

    @Test
    void parserThatRefusesAllMutationsIsReported() {
        assertFinds(
                "do not get inside",
                fuzz(input -> parse(Arrays.equals(input, write(new byte[8])) ? input : new byte[0]))
                        .repairsWith(input -> Bytes.join(input, Bytes.hex("ff"))));
    }

    @Test
    void sameSeedGivesTheSameInputs() throws Exception {
        assertEquals(inputsOf("5"), inputsOf("5"));
        assertNotEquals(inputsOf("5"), inputsOf("6"));
    }

    private Set<Integer> inputsOf(String seed) throws InterruptedException {
        Set<Integer> hashes = new TreeSet<>();
        properties.setProperty("fuzz.seed", seed);
        new Campaign<>(fuzz(input -> hashes.add(Arrays.hashCode(input)) ? input : new byte[0]), properties).run();
        return hashes;
    }
}
