package io.gokafka.cli.io;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The lines of a stream, without their line endings. The last line needs none. Not thread-safe. */
interface Lines {
    /** Far more than a broker accepts in a record, but it keeps input without line feeds from filling the heap. */
    int MAX_LENGTH = 32 << 20;

    /** Returns the next line, or null at the end of the stream. */
    byte @Nullable [] next() throws IOException;

    static IOException tooLong(long line) {
        return new IOException(
                "line " + line + " is longer than " + (MAX_LENGTH >> 20) + " MiB; each line is one record");
    }
}
