package io.gokafka.cli.command.shared;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.args.CommonFlags;

/** The flags that every command has. */
public final class CommonOptions implements CommonFlags {
    @Parameter(names = "--debug", order = 100, description = "Show stack traces on failure (or set GOKAFKA_DEBUG=1)")
    private boolean debug;

    @Parameter(
            names = {"--help", "-h"},
            order = 101,
            description = "Show help for this command")
    private boolean help;

    /** Whether to print stack traces. */
    public boolean debug() {
        return debug;
    }

    /** Whether to print the help instead of running the command. */
    public boolean help() {
        return help;
    }
}
