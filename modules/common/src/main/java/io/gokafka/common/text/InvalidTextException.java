package io.gokafka.common.text;

import java.io.IOException;

/** Input that should be text is not. The message names the input, the line, the cause and the remedy. */
public final class InvalidTextException extends IOException {
    private static final long serialVersionUID = 1;

    InvalidTextException(String name, long line, String problem) {
        super("line " + line + " of " + name + " " + problem + "; save it as UTF-8");
    }
}
