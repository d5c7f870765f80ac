package io.gokafka.common.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TextFilesTest {
    @TempDir
    Path directory;

    private Path saved(String text, String charset) throws IOException {
        return Files.writeString(directory.resolve("settings"), text, Charset.forName(charset));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkAndCrlfChangeNothing(String charset) throws IOException {
        assertEquals(List.of("a=é", "", "b=😀"), TextFiles.readLines(saved("\uFEFFa=é\r\n\r\nb=😀\r\n", charset)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "ab", "abc", "é\n"})
    void aFileShorterThanAMarkIsReadWhole(String text) throws IOException {
        assertEquals(text, TextFiles.read(saved(text, "UTF-8")));
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1, 2", "UTF-16LE, 1", "UTF-16BE, 1", "UTF-32BE, 1"})
    void anotherEncodingNamesTheFileAndTheLine(String charset, int line) throws IOException {
        Path file = saved("a=1\nb=é\n", charset);
        assertEquals(
                "line " + line + " of " + file + " is not valid UTF-8 text; save it as UTF-8",
                assertThrows(InvalidTextException.class, () -> TextFiles.read(file))
                        .getMessage());
    }

    @Test
    void aStreamReturnsEveryLineBeforeTheInvalidOne() throws IOException {
        byte[] bytes = ("good\n".repeat(5000) + "bäd\nlater\n").getBytes(StandardCharsets.ISO_8859_1);
        var lines = new BufferedReader(TextFiles.reader(new ByteArrayInputStream(bytes), "the input"));
        for (int i = 0; i < 5000; i++) {
            assertEquals("good", lines.readLine());
        }
        assertEquals(
                "line 5001 of the input is not valid UTF-8 text; save it as UTF-8",
                assertThrows(InvalidTextException.class, lines::readLine).getMessage());
    }

    @Test
    @Timeout(30)
    void aShortTypedLineArrivesWithoutFurtherInput() throws IOException {
        try (var keyboard = new PipedOutputStream();
                var lines = new BufferedReader(TextFiles.typed(new PipedInputStream(keyboard), "the terminal"))) {
            keyboard.write("a\n".getBytes(UTF_8));
            assertEquals("a", lines.readLine());
        }
    }

    @Test
    void aHugeFileIsRejected() throws IOException {
        Path file = saved("x".repeat((16 << 20) + 1), "UTF-8");
        assertEquals(
                "the file is larger than 16 MiB",
                assertThrows(IOException.class, () -> TextFiles.read(file)).getMessage());
    }
}
