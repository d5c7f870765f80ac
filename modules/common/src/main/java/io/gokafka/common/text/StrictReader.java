package io.gokafka.common.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import org.jspecify.annotations.Nullable;

/**
 * Fails at the line of the first invalid byte, after returning the text before it. A decoder that reports errors itself discards that text,
 * so this one replaces them with NUL, which is no text either: it is how UTF-16 without a byte order mark looks. Not thread-safe.
 */
final class StrictReader extends Reader {
    private final Reader decoded;
    private final Charset charset;
    private final String name;
    private long line = 1;
    private @Nullable InvalidTextException failure;

    StrictReader(InputStream in, Charset charset, String name) {
        this.charset = charset;
        this.name = name;
        decoded = new InputStreamReader(
                in,
                charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith("\0"));
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        if (failure != null) {
            throw failure;
        }
        int count = decoded.read(target, offset, length);
        for (int i = 0; i < count; i++) {
            if (target[offset + i] == '\n') {
                line++;
            } else if (target[offset + i] == 0) {
                failure = new InvalidTextException(name, line, "is not valid " + charset + " text");
                return i > 0 ? i : read(target, offset, length);
            }
        }
        return count;
    }

    @Override
    public boolean ready() throws IOException {
        return failure != null || decoded.ready();
    }

    @Override
    public void close() throws IOException {
        decoded.close();
    }
}
