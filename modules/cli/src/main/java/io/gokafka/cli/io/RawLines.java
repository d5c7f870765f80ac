package io.gokafka.cli.io;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Splits bytes at line feeds and changes nothing else. Memory is bounded by the longest line. */
final class RawLines implements Lines {
    private final InputStream in;
    private byte[] buffer = new byte[256 << 10];
    private int start;
    private int end;
    private long lines;

    /** The stream need not be buffered. */
    RawLines(InputStream in) {
        this.in = in;
    }

    @Override
    public byte @Nullable [] next() throws IOException {
        int scanned = 0;
        do {
            for (int i = start + scanned; i < end; i++) {
                if (buffer[i] == '\n') {
                    return line(i, i + 1);
                }
            }
            scanned = end - start;
            if (scanned > MAX_LENGTH) {
                throw Lines.tooLong(lines + 1);
            }
        } while (fill());
        return start < end ? line(end, end) : null;
    }

    private byte[] line(int textEnd, int nextStart) {
        byte[] line = Arrays.copyOfRange(buffer, start, textEnd);
        start = nextStart;
        lines++;
        return line;
    }

    private boolean fill() throws IOException {
        makeRoom();
        int read = in.read(buffer, end, buffer.length - end);
        if (read <= 0) {
            return false;
        }
        end += read;
        return true;
    }

    private void makeRoom() {
        if (start > 0) {
            System.arraycopy(buffer, start, buffer, 0, end - start);
            end -= start;
            start = 0;
        }
        if (end == buffer.length) {
            buffer = Arrays.copyOf(buffer, buffer.length * 2);
        }
    }
}
