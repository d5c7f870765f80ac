package io.gokafka.cli.io;

import io.gokafka.cli.error.CliException;
import java.util.List;

/** Checks the command line. The JVM replaces bytes that it cannot decode, which would silently change a record or a file name. */
public final class Arguments {
    private static final char REPLACEMENT = '\uFFFD';

    private Arguments() {}

    /**
     * Returns the arguments unchanged.
     *
     * @throws CliException if one has a replacement character
     */
    public static List<String> checked(String[] args) {
        for (String argument : args) {
            if (argument.indexOf(REPLACEMENT) >= 0) {
                throw CliException.usage("the argument '" + argument.replace(REPLACEMENT, '?') + "' is not valid "
                        + System.getProperty("native.encoding")
                        + " text and would be corrupted; set LANG to an installed UTF-8 locale such as C.UTF-8 and unset the LC_* variables,"
                        + " or pass binary data on standard input, as in produce TOPIC --raw < FILE");
            }
        }
        return List.of(args);
    }
}
