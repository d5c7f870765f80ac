package io.gokafka.broker.feature.group.topics;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates Java's ASCII character classes, such as {@code \p{Alpha}}, into RE2's {@code [[:alpha:]]}. Stored subscriptions may contain
 * them.
 *
 * <p>Threading: stateless.
 */
public final class PosixNames {
    /** An escape, which may be such a class, or a bracket that opens or closes a set. */
    private static final Pattern TOKEN = Pattern.compile(
            "\\\\([pP])\\{(Lower|Upper|Alpha|Digit|Alnum|Punct|Graph|Print|Blank|Cntrl|XDigit|Space|ASCII)}|\\\\.|\\[:\\^?\\w+:]|\\[\\^?]?|]",
            Pattern.DOTALL);

    private PosixNames() {}

    /** The pattern in RE2 syntax. */
    public static String toRe2(String pattern) {
        Matcher token = TOKEN.matcher(pattern);
        StringBuilder out = new StringBuilder();
        boolean inSet = false;
        while (token.find()) {
            String text = token.group();
            if (token.group(2) != null) {
                String name = "[:" + (token.group(1).equals("P") ? "^" : "")
                        + token.group(2).toLowerCase(Locale.ROOT) + ":]";
                text = inSet ? name : "[" + name + "]";
            } else if (text.equals("]")) {
                inSet = false;
            } else if (text.startsWith("[") && !text.startsWith("[:")) {
                inSet = true;
            }
            token.appendReplacement(out, Matcher.quoteReplacement(text));
        }
        return token.appendTail(out).toString();
    }
}
