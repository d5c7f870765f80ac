package io.gokafka.cli.schema;

import io.gokafka.api.request.SchemaVersion;
import io.gokafka.cli.error.CliException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How a user refers to a registered schema: {@code id:7}, {@code orders-value@2}, or {@code orders-value} for the latest version. */
public sealed interface SchemaName {
    /** A schema ID. */
    record Id(int id) implements SchemaName {}

    /** A version of a subject, or {@link SchemaVersion#LATEST}. */
    record Version(String subject, int version) implements SchemaName {}

    /**
     * Parses a name. {@code SUBJECT@latest} escapes a subject that looks like one of the other forms.
     *
     * @param what the flag or argument, for error messages
     */
    static SchemaName parse(String what, String text) {
        return text.matches("id:[0-9]+") ? new Id(number(what, text.substring("id:".length()))) : version(what, text);
    }

    /** Parses {@code SUBJECT[@VERSION]}. */
    static Version version(String what, String text) {
        if (text.isEmpty()) {
            throw CliException.usage(what + " is empty; specify a subject, such as orders-value or orders-value@2");
        }
        Matcher parts = Pattern.compile("(?s)(.+)@([0-9]+|latest)").matcher(text);
        if (!parts.matches()) {
            return new Version(text, SchemaVersion.LATEST);
        }
        return new Version(
                parts.group(1), parts.group(2).equals("latest") ? SchemaVersion.LATEST : number(what, parts.group(2)));
    }

    private static int number(String what, String digits) {
        long number = digits.length() > 10 ? 0 : Long.parseLong(digits);
        if (number < 1 || number > Integer.MAX_VALUE) {
            throw CliException.usage(what + ": " + digits + " is out of range; IDs and versions must be between 1 and "
                    + Integer.MAX_VALUE);
        }
        return (int) number;
    }
}
