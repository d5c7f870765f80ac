package io.gokafka.cli.io;

import io.gokafka.common.text.TextFiles;
import java.io.BufferedReader;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Lines of text that end with LF or CRLF, encoded as UTF-8. */
public final class TextLines implements Lines {
    /** Every byte order mark starts with this byte or a higher one. */
    private static final int LOWEST_MARK_BYTE = 0xef;

    private final BufferedReader reader;

    TextLines(InputStream in, String name) throws IOException {
        reader = new BufferedReader(new Guard(decode(in, name)), 64 << 10);
    }

    /** Decodes input that may arrive slowly, without holding back a short first line to look for a byte order mark. */
    public static Reader decode(InputStream in, String name) throws IOException {
        PushbackInputStream bytes = new PushbackInputStream(in);
        int first = bytes.read();
        if (first < 0) {
            return Reader.nullReader();
        }
        bytes.unread(first);
        return first < LOWEST_MARK_BYTE ? TextFiles.typed(bytes, name) : TextFiles.reader(bytes, name);
    }

    @Override
    public byte @Nullable [] next() throws IOException {
        String line = reader.readLine();
        return line == null ? null : line.getBytes(StandardCharsets.UTF_8);
    }

    /** Fails where {@link BufferedReader} would split a record at a lone carriage return, or buffer an endless line. */
    private static final class Guard extends FilterReader {
        private long line = 1;
        private int lineLength;

        Guard(Reader text) {
            super(text);
        }

        @Override
        public int read(char[] target, int offset, int length) throws IOException {
            int count = super.read(target, offset, length);
            int end = offset + count;
            for (int i = offset; i < end; i++) {
                boolean isLastReturn = target[i] == '\r' && i + 1 == end;
                if (target[i] == '\n' || (isLastReturn && skipLineFeed())) {
                    target[i] = '\n';
                    line++;
                    lineLength = 0;
                } else if (target[i] == '\r' && (isLastReturn || target[i + 1] != '\n')) {
                    throw new IOException(
                            "line " + line
                                    + " has a carriage return without a line feed; convert the line endings to LF or CRLF, or use --raw to keep it in the record");
                } else if (++lineLength > MAX_LENGTH) {
                    throw Lines.tooLong(line);
                }
            }
            return count;
        }

        /** Whether the next character, which this consumes, is a line feed or the end of the input. */
        private boolean skipLineFeed() throws IOException {
            int next = in.read();
            return next == '\n' || next < 0;
        }
    }
}
