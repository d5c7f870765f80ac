package io.gokafka.cli.io;

import java.io.IOException;

/** Standard output was closed by its reader, as with {@code | head}. The command exits quietly. */
public final class BrokenPipeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BrokenPipeException(IOException cause) {
        super(cause);
    }
}
