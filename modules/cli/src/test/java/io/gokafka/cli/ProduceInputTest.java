package io.gokafka.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.cli.error.CliException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real-world files either produce the same records as a clean file, or fail before anything is written. */
@Timeout(60)
class ProduceInputTest {
    private static final String RECORDS = """
            {"topic":"t","partition":0,"offset":0,"timestamp":1700000000000,"key":"k","value":"a\\nb \u00e4","headers":[]}
            {"topic":"t","partition":0,"offset":1,"timestamp":1700000000005,"key":"k","value":null,"headers":[]}
            {"topic":"t","partition":0,"offset":2,"timestamp":1700000000002,"keyBase64":"/w==","valueBase64":"AP8K",\
            "headers":[{"key":"h","value":null},{"key":"h","valueBase64":"gA=="},{"key":"","value":""}]}
            {"topic":"t","partition":0,"offset":3,"timestamp":1700000000003,"key":null,"value":"","headers":[]}
            """;

    private final FakeCluster cluster = new FakeCluster().withTopic("t", 1).withTopic("three", 3);

    @TempDir
    private Path folder;

    @Test
    void aTimestampInSecondsIsNamed() {
        String err = new Shell(new FakeCluster().withTopic("t", 1))
                .input("{\"value\":\"a\",\"timestamp\":1767225600}\n")
                .run("produce", "--topic", "t", "--input", "json")
                .err();
        assertTrue(err.contains("on line 1 looks like seconds"), err);
    }

    @Test
    void byteOrderMarksAndCrlfGiveTheRecordsOfACleanFile() {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Shell shell = new Shell(new FakeCluster().withTopic("t", 1))
                    .input("\ufeffa\r\n\r\n\u00e9\ud83d\ude00\r\n".getBytes(charset));
            assertEquals("", shell.run("produce", "t").err());
            assertEquals("a\n\n\u00e9\ud83d\ude00\n", shell.run("consume", "t").out(), charset.name());
        }
    }

    @Test
    void aFileThatIsNotTextIsRejectedWithItsLineAndCause() throws IOException {
        assertRejected("a\nb\ncaf\u00e9\n".getBytes(ISO_8859_1), "line 3 of FILE is not valid UTF-8 text");
        assertRejected("abc\n".getBytes(StandardCharsets.UTF_16LE), "line 1 of FILE is not valid UTF-8 text");
        assertRejected("\ufeffabc\n".getBytes(StandardCharsets.UTF_32LE), "line 1 of FILE is not valid UTF-16LE text");
        assertRejected("a\rb\r".getBytes(ISO_8859_1), "FILE: line 1 has a carriage return without a line feed");
        assertRejected("a\r\nb\rc\n".getBytes(ISO_8859_1), "FILE: line 2 has a carriage return without a line feed");
    }

    private void assertRejected(byte[] bytes, String cause) throws IOException {
        String file = Files.write(folder.resolve("input"), bytes).toString();
        Shell.Result result = shell().run("produce", "t", "--file", file);
        assertEquals(1, result.code(), result.err());
        assertTrue(
                result.err().contains(cause.replace("FILE", file))
                        && result.err().contains("--raw"),
                result.err());
        assertEquals("", consumed());
    }

    @Test
    void invalidTextInAStreamNamesTheLineToResumeFrom() {
        String err = shell().input("a\nb\ncaf\u00e9\n".getBytes(ISO_8859_1))
                .run("produce", "t")
                .err();

        assertTrue(err.endsWith("resume with --from-line 3\n"), err);
        assertEquals("a\nb\n", consumed());
    }

    @Test
    void rawSendsArbitraryBytes() {
        byte[] bytes = {(byte) 0xff, (byte) 0xfe, 0, '\r', (byte) 0x80, '\r', '\n'};

        assertEquals("", shell().input(bytes).run("produce", "t", "--raw").err());
        assertArrayEquals(bytes, shell().run("consume", "t").bytes());
    }

    @Test
    void jsonOfSeveralLinesIsRefusedBeforeAnythingIsWritten() {
        for (String text :
                new String[] {"[\n  {\n    \"n\": 1\n  }\n]\n", "{\r\n  \"n\": 1\r\n}", "[{\"n\":1},\n{\"n\":2}]"}) {
            Shell.Result result = produce(text);

            assertEquals(1, result.code(), text);
            assertTrue(
                    result.err().contains("line 1 of standard input starts a multi-line JSON document"), result.err());
            assertTrue(result.err().contains("jq -c '.[]'"), result.err());
        }
        assertEquals("", consumed());
    }

    @Test
    void linesThatOnlyLookLikeJsonAreRecords() {
        String[] texts = {"[INFO] up\n[\n", "{\"broken\":\n", "{\"n\":1\n{\"n\":2}\n", "[1,2]\n"};
        for (String text : texts) {
            assertEquals("", produce(text).err());
        }
        produce("[\n]\n", "--raw");

        assertEquals(String.join("", texts) + "[\n]\n", consumed());
    }

    @Test
    void blankLinesBetweenJsonLinesAreSkippedAndTold() {
        Shell.Result result = produce("{\"n\":1}\n \t\n{\"n\":2}\n\n{\"n\":3}\n  \n");

        assertEquals("{\"n\":1}\n{\"n\":2}\n{\"n\":3}\n", consumed());
        assertTrue(result.err().startsWith("gokafka: line 2 of standard input is blank"), result.err());
    }

    @Test
    void oddLinesOfAFileAreToldOnceAndBeforeTheClusterIsAsked() throws IOException {
        byte[] text = "a\n  \nb\n \n".getBytes(ISO_8859_1);
        String file = Files.write(folder.resolve("text"), text).toString();
        Shell unreachable = new Shell(_ -> {
            throw CliException.failed("no cluster");
        });

        String before = unreachable.run("produce", "t", "--file", file).err();
        String notes = shell().run("produce", "t", "--file", file).err();

        assertEquals(1, notes.lines().count(), notes);
        assertTrue(notes.contains("line 2 of " + file + " contains only whitespace"), notes);

        assertTrue(before.startsWith(notes), before);
        assertArrayEquals(text, shell().run("consume", "t").bytes());
    }

    @Test
    void outputOfConsumeIsLoadedAgain() {
        Shell.Result result = produce(RECORDS, "--input", "json");

        assertEquals("", result.err());
        assertEquals(RECORDS, shell().run("consume", "t", "--output", "json").out());
    }

    @Test
    void outputOfConsumeWithoutTheFlagStaysLinesAndIsTold() {
        assertTrue(produce(RECORDS).err().contains("use --input json to restore the records"));
        assertEquals(RECORDS, consumed());
        assertEquals("", produce(RECORDS, "--input", "text").err());
    }

    @Test
    void partitionOfALineCountsOnlyOnRequest() {
        String line = "{\"partition\":2,\"value\":\"v\",\"headers\":[{\"key\":\"own\",\"value\":\"1\"}]}\n";

        assertEquals(0, produce(line, "--input", "json").code());
        shell().input(line).run("produce", "three", "--input", "json", "--keep-partitions", "--headers", "all=2");

        assertEquals(
                "2 own=1,all=2\n",
                shell().run("consume", "three", "--format", "%p %h").out());
    }

    @Test
    void lineThatIsNoJsonRecordIsFoundBeforeAnythingIsWritten() throws IOException {
        Map<String, String> reasons = Map.of(
                "{\"key\":\"k\"}", "\"value\" is missing",
                "{\"Key\":\"k\",\"value\":\"v\"}", "unknown field \"Key\"",
                "{\"value\":{\"n\":1}}", "\"value\" must be a string or null",
                "{\"value\":\"v\",\"valueBase64\":\"AA==\"}", "duplicate field \"value\"",
                "{\"valueBase64\":\"*\"}", "\"valueBase64\" is not valid Base64",
                "{\"value\":\"\\ud800\"}", "it is not valid JSON",
                "{\"value\":\"v\",\"partition\":-1}", "\"partition\" must be an integer of at least 0",
                "{\"value\":\"v\",\"headers\":[{}]}", "a header is missing its \"key\"",
                "{\"value\":\"v\"} {\"value\":\"w\"}", "it is not valid JSON");
        for (var reason : reasons.entrySet()) {
            Path file = Files.writeString(folder.resolve("records"), "{\"value\":\"good\"}\n" + reason.getKey());

            String err =
                    produce("", "--input", "json", "--file", file.toString()).err();

            assertTrue(
                    err.contains("line 2 of " + file + " is not a valid record for --input json: " + reason.getValue()),
                    err);
            assertTrue(err.endsWith("; nothing was written\n"), err);
        }
        assertEquals("", consumed());
    }

    @Test
    void flagsThatContradictJsonAreRefused() {
        assertEquals(2, produce("", "--input", "json", "--key", "k").code());
        assertEquals(2, produce("", "--input", "json", "--key-separator", ":").code());
        assertEquals(2, produce("", "--input", "json", "0", "--keep-partitions").code());
        assertEquals(2, produce("", "--input", "json", "a value").code());
        assertEquals(2, produce("", "--keep-partitions").code());
    }

    private Shell.Result produce(String input, String... flags) {
        String[] words = new String[flags.length + 2];
        words[0] = "produce";
        words[1] = "t";
        System.arraycopy(flags, 0, words, 2, flags.length);
        return shell().input(input).run(words);
    }

    private String consumed() {
        return shell().run("consume", "t").out();
    }

    private Shell shell() {
        return new Shell(cluster);
    }
}
