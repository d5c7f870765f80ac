package io.gokafka.schema.formats.json;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.gokafka.common.text.RegexSize;
import java.util.Optional;

/**
 * The regular expressions of JSON Schema. RE2/J runs them in linear time. An expression that RE2/J cannot run, such as one with a
 * look-ahead, is run by {@link BacktrackingPattern}.
 */
final class Patterns {
    static final int MAX_LENGTH = 5_000;

    private static final java.util.regex.Pattern ESCAPE =
            java.util.regex.Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|.)");

    private Patterns() {}

    /** The JDK decides, as in Confluent's registry. */
    static boolean isValid(String regex) {
        if (regex.length() > MAX_LENGTH) {
            return false;
        }
        try {
            // The empty alternative keeps the JDK from making a search table, which takes quadratic time for a long
            // literal.
            java.util.regex.Pattern.compile("|" + regex);
            return true;
        } catch (java.util.regex.PatternSyntaxException e) {
            return false;
        }
    }

    /** Empty when RE2/J cannot run the expression. */
    static Optional<Pattern> compile(String regex) {
        // RE2 spells the escape of a Unicode character differently.
        String translated = ESCAPE.matcher(regex).replaceAll(escape -> escape.group(1) == null ? "$0" : "\\\\x{$1}");
        try {
            return RegexSize.isSafeToCompile(translated) ? Optional.of(Pattern.compile(translated)) : Optional.empty();
        } catch (PatternSyntaxException e) {
            return Optional.empty();
        }
    }
}
