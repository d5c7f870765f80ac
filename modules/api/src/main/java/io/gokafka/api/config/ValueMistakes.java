package io.gokafka.api.config;

import io.gokafka.api.stability.Internal;
import java.util.Optional;
import java.util.regex.Pattern;

/** Detects common mistakes in a setting's value, namely syntax from other file formats and missing units. All methods are pure. */
@Internal
public final class ValueMistakes {
    private static final Pattern QUOTED = Pattern.compile("(?s)[\"'\u201c\u201e\u2018].*[\"'\u201c\u201d\u2019]");
    private static final Pattern SMALL_NUMBER = Pattern.compile("\\s*\\+?[1-9]\\d{0,2}\\s*");
    private static final Pattern COMMENT = Pattern.compile("\\s(#|//|;)");

    private static final Pattern SPACED_KEY =
            Pattern.compile("^(?=[^=]*[^\\p{ASCII}])[\\h\\u200B]*+([\\w.-]++)[\\h\\u200B]*+=");

    private ValueMistakes() {}

    /** A hint if the value is quoted, or is followed by what looks like a comment. */
    public static Optional<String> advice(String value) {
        return quotes(value)
                .or(() -> COMMENT.matcher(value).find()
                        ? Optional.of("a trailing comment is treated as part of the value, so move it to its own line")
                        : Optional.empty());
    }

    /** A hint if the value is quoted. It does not repeat the value, which may be a password. */
    public static Optional<String> quotes(String value) {
        return QUOTED.matcher(value).matches()
                ? Optional.of("quotes are treated as part of the value, so remove them")
                : Optional.empty();
    }

    /** A warning if a retention is a bare number below 1,000, which is read as milliseconds. */
    public static Optional<String> bareMillis(String setting, String value) {
        return bare(setting, value, "milliseconds", "d");
    }

    /** A warning if a large size is a bare number below 1,000, which is read as bytes. */
    public static Optional<String> bareBytes(String setting, String value) {
        return bare(setting, value, "bytes", "GiB");
    }

    private static Optional<String> bare(String setting, String value, String unit, String likelyUnit) {
        String number = value.strip();
        return SMALL_NUMBER.matcher(value).matches()
                ? Optional.of(setting + " is interpreted as " + number + " " + unit
                        + "; if you meant more, add a unit, such as " + number + likelyUnit)
                : Optional.empty();
    }

    /**
     * Strips the no-break and zero-width spaces that copying from a web page leaves around the key of a {@code key=value} line. Other lines
     * are returned unchanged.
     */
    public static String withBareKey(String line) {
        return SPACED_KEY.matcher(line).replaceFirst("$1=");
    }
}
