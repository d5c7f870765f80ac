package io.gokafka.cli.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.cli.error.CliException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ManifestTest {
    private static final String CLEAN = """
            topics:
              007: &usual {partitions: 2, config: {retention.ms: 7d}}
              no: {<<: *usual, partitions: 3}
            users:
              zoë: {allow: [{topic: "*", operations: [Read]}]}
            """;

    @Test
    void aFileIsReadAlikeHoweverItWasSaved() throws IOException {
        Manifest clean = read(CLEAN);
        assertEquals(
                List.of("007", "no"),
                clean.topics().stream().map(Manifest.Topic::name).toList());
        assertEquals(Map.of("retention.ms", "7d"), clean.topics().getLast().settings());
        assertEquals(Optional.of(3), clean.topics().getLast().partitions());
        assertEquals(clean, read("\uFEFF" + CLEAN.replace("\n", "\r\n")));
        assertEquals(clean, read(CLEAN.getBytes(StandardCharsets.UTF_16)));
    }

    @Test
    void booleansAndNumbersHaveTheSpellingsOfKafkaAndYaml() throws IOException {
        assertEquals(
                read(
                        "{topics: {a: {partitions: 2}}, queues: {q: {ordered-by-key: true}}, users: {u: {has-password: true}}}"),
                read(
                        "{topics: {a: {partitions: +2}}, queues: {q: {ordered-by-key: TRUE}}, users: {u: {has-password: True}}}"));
    }

    @Test
    void nullIsNoValueButMayBeAName() throws IOException {
        assertEquals(
                read("{topics: {a: , b: {config: }}, queues: {q: }}"),
                read("{topics: {a: null, b: {config: NULL}}, queues: {q: {topic: null}}, users: !!null ''}"));
        Manifest named = read("{topics: {null: }, queues: {q: {topic: ['null', !!str Null]}}}");
        assertEquals("null", named.topics().getFirst().name());
        assertEquals(List.of("null", "Null"), named.queues().getFirst().topics());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topics:_\n  a: {}",
                "topics_: {}",
                "topics: {a:_{}}",
                "topics: {a: {partitions:_3}}",
                "__a: {}",
                "users: {ann_: }"
            })
    void aNoBreakSpaceIsNamed(String text) {
        String message = rejection(("# note:_\n" + text).replace('_', '\u00a0'));
        assertTrue(message.contains("line 2: the line contains a non-breaking space"), message);
    }

    @Test
    void theOrderingOfAQueueHasAShortKey() throws IOException {
        Manifest both = read("queues: {a: {ordered-by-key: true}, b: {ordered-by-key: false}}");

        assertEquals(
                read("queues: {a: {config: {share.ordering.mode: key}}, b: {config: {share.ordering.mode: none}}}"),
                both);
        assertEquals(
                "queues:\n  a:\n    ordered-by-key: true\n  b:\n    ordered-by-key: false\n",
                ManifestWriter.write(both));
        assertTrue(rejection("queues: {a: {ordered-by-key: key}}").contains("expected true or false"));
    }

    @Test
    void whatIsWrittenIsReadBack() throws IOException {
        String written = ManifestWriter.write(read(CLEAN));
        assertTrue(written.contains("\"007\":") && written.contains("\"no\":"), written);
        assertEquals(written, ManifestWriter.write(read(written)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics: {a: {partition: 3}}                              | expected one of partitions
            topics: {a: {partitions: 0}}                             | from 1 to 10000
            topics: {a: , a: }                                       | duplicate key 'a'
            topics: {a.b: , a_b: }                                   | differs from topic
            topics: {a: {config: {retention.ms: 6M}}}                | minutes or months
            topics: {a: {config: {cleanup.policy: }}}                | the value is missing
            cluster: null                                            | is empty
            cluster: ""                                              | is empty
            topics: [a, b]                                           | NAME: ...
            topics: {a: {partitions: 1]                              | invalid YAML
            users: {a: {password: x}}                                | password-file
            users: {a: {allow: [{group: g, operations: [write]}]}}   | does not support the operation write
            users: {a: {deny: {topic: t, operations: all, host: x}}} | not a valid ACL host
            """)
    void aMistakeHasItsLine(String line, String advice) {
        String message = rejection("# the shop\n" + line);
        assertTrue(message.startsWith("shop.yaml, line 2: ") && message.contains(advice), message);
    }

    @Test
    void largeDeepAndSelfMultiplyingFilesAreRefused() {
        assertTrue(rejection("#".repeat(YamlReader.MAX_BYTES + 1)).contains("larger than 8MiB"));
        assertTrue(rejection("[".repeat(1_000_000)).contains("nested"));
        assertTrue(rejection("a0: &a0 x\n"
                        + IntStream.range(0, 40)
                                .mapToObj(i -> "a%d: &a%d [*a%d, *a%d]\n".formatted(i + 1, i + 1, i, i))
                                .collect(Collectors.joining()))
                .contains("at most 1,000,000 values"));
    }

    private static String rejection(String text) {
        return String.valueOf(assertThrows(CliException.class, () -> read(text)).getMessage());
    }

    private static Manifest read(String text) throws IOException {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Manifest read(byte[] bytes) throws IOException {
        return ManifestReader.read(Path.of("shop.yaml"), new ByteArrayInputStream(bytes));
    }
}
