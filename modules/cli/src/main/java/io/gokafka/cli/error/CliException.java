package io.gokafka.cli.error;

import org.jspecify.annotations.Nullable;

/** A command cannot continue. The message tells the user what is wrong, what is allowed and what to do. */
public final class CliException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exitCode;

    private CliException(ExitCode exitCode, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    /** The command line is invalid. */
    public static CliException usage(String message) {
        return new CliException(ExitCode.USAGE, message, null);
    }

    /** The operation was attempted and failed. */
    public static CliException failed(String message) {
        return new CliException(ExitCode.FAILED, message, null);
    }

    /** The cluster differs from a file in a way that {@code apply} cannot change. */
    public static CliException drift(String message) {
        return new CliException(ExitCode.DRIFT, message, null);
    }

    /** The operation was attempted and failed. */
    public static CliException failed(String message, Throwable cause) {
        return new CliException(ExitCode.FAILED, message, cause);
    }

    /** Wraps another failure with a fuller message. */
    public static CliException of(ExitCode exitCode, String message, Throwable cause) {
        return new CliException(exitCode, message, cause);
    }

    /** The process's exit code. */
    public ExitCode exitCode() {
        return exitCode;
    }
}
