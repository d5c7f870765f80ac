package io.gokafka.cli.manifest;

import io.gokafka.api.request.RequestException;
import io.gokafka.cli.error.CliException;
import java.util.function.Supplier;

/** A line of a file, starting at 1. */
public record Place(String file, int line) {
    /** An error on this line, found before any change. */
    public CliException error(String what) {
        return CliException.usage(this + ": " + what + "; nothing was changed");
    }

    /** Runs a parser or a local check, and reports a failure as an error on this line. */
    public <T> T parsed(Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException | ArithmeticException | RequestException e) {
            throw error(String.valueOf(e.getMessage()));
        }
    }

    /** The same for a check without a result. */
    public void check(Runnable check) {
        var _ = parsed(() -> {
            check.run();
            return true;
        });
    }

    @Override
    public String toString() {
        return file + ", line " + line;
    }
}
