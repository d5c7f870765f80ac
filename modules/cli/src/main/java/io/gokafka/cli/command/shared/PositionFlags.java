package io.gokafka.cli.command.shared;

import io.gokafka.api.config.Quantities;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.text.StartPosition;
import java.time.Clock;
import java.time.ZoneId;

/** Flags whose value is a position in a partition. */
public final class PositionFlags {
    private PositionFlags() {}

    /** A time without a zone is local, as in the console. Throws {@link CliException} if the value is invalid. */
    public static StartPosition parse(Invocation invocation, String flag, String text) {
        try {
            StartPosition position = StartPosition.parse(text, Clock.system(ZoneId.systemDefault()));
            Quantities.ambiguity(text)
                    .ifPresent(advice ->
                            invocation.err().println("warning: " + flag + ": " + advice + "; assuming minutes"));
            return position;
        } catch (IllegalArgumentException e) {
            throw CliException.usage(flag + ": " + e.getMessage());
        }
    }
}
