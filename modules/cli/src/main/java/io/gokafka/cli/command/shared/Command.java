package io.gokafka.cli.command.shared;

import io.gokafka.cli.error.ExitCode;

/**
 * One command. Its class has a {@link Declaration}, and a constructor without parameters. Its annotated fields are set
 * before it runs.
 *
 * <p><b>Failure.</b> It throws: {@link io.gokafka.cli.error.CliException} with a message for the user, or what the client and the
 * broker throw, which the caller puts into words.
 */
public interface Command {
    /** Does it. */
    ExitCode run(Invocation invocation) throws Exception;

    /** Whether the output is meant for a program, which would mistake {@link Invocation#warnIncomplete a part} for the whole. */
    default boolean isForScripts() {
        return false;
    }
}
