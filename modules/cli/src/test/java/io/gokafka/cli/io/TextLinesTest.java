package io.gokafka.cli.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TextLinesTest {
    @Test
    void crlfMayBeSplitAcrossReads() throws IOException {
        assertEquals(
                List.of("a", "", "", "b\u2028c", "d"),
                lines(new TextLines(byteByByte("a\r\n\n\r\nb\u2028c\nd\r"), "input")));
    }

    @Test
    void noPartOfALineWithALoneCarriageReturnIsReturned() throws IOException {
        TextLines lines = new TextLines(byteByByte("a\r\nb\rc\n"), "input");

        assertArrayEquals(new byte[] {'a'}, lines.next());
        assertTrue(String.valueOf(assertThrows(IOException.class, lines::next).getMessage())
                .startsWith("line 2 has a carriage return"));
    }

    @Test
    void aShortFirstLineDoesNotWaitForMoreInput() throws IOException {
        InputStream stalled = new ByteArrayInputStream(new byte[] {'a', '\n'}) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                assertTrue(available() > 0, "this read would block");
                return super.read(target, offset, length);
            }
        };

        assertArrayEquals(new byte[] {'a'}, new TextLines(stalled, "input").next());
    }

    @Test
    void anEndlessLineIsRejected() throws IOException {
        TextLines lines = new TextLines(
                new ByteArrayInputStream("x".repeat(Lines.MAX_LENGTH + 1).getBytes(UTF_8)), "input");

        assertTrue(String.valueOf(assertThrows(IOException.class, lines::next).getMessage())
                .startsWith("line 1 is longer than 32 MiB"));
    }

    private static InputStream byteByByte(String text) {
        return new ByteArrayInputStream(text.getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                return super.read(target, offset, Math.min(length, 1));
            }

            @Override
            public synchronized int available() {
                return 0;
            }
        };
    }

    private static List<String> lines(Lines lines) throws IOException {
        List<String> all = new ArrayList<>();
        for (byte[] line = lines.next(); line != null; line = lines.next()) {
            all.add(new String(line, UTF_8));
        }
        return all;
    }
}
