package io.gokafka.cli.command.shared;

import io.gokafka.cli.error.ExitCode;

/**
 * A command. Its class has a {@link Declaration} and a no-argument constructor, and its annotated fields are set before it runs.
 *
 * <p><b>Failure.</b> It throws {@link io.gokafka.cli.error.CliException} with a message for the user, or lets the client's and the broker's
 * exceptions propagate for the caller to report.
 */
public interface Command {
    /** Runs the command. */
    ExitCode run(Invocation invocation) throws Exception;

    /** Whether the output is meant for a program, which would mistake {@link Invocation#warnIncomplete partial output} for complete. */
    default boolean isForScripts() {
        return false;
    }
}
