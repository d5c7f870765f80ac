package io.gokafka.common.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides whether a client's regular expression can safely be passed to RE2/J. That library expands every repetition before it reports the
 * size of the result: the 14 characters {@code (a{1000}){400}} take 46 MB and a tenth of a second.
 *
 * <p>Threading: stateless.
 *
 * @see <a href="https://github.com/google/re2/wiki/Syntax">RE2's syntax</a>
 */
public final class RegexSize {
    /** The limit on characters and character classes, with all repetitions expanded. This many compile to a few MiB. */
    private static final int MAX_ATOMS = 20_000;

    private static final String NAMED_SET = "\\[:\\^?[a-z]+:]|\\\\[dDsSwW]|\\\\[pP](?:\\{[^}]*}|.)";
    private static final String CHARACTER = "(?>\\\\x\\{[^}]*}|\\\\x..|\\\\[0-7]{1,3}|\\\\.|.)";
    private static final String IN_SET = "(?>" + NAMED_SET + "|" + CHARACTER + "(?:-(?!])" + CHARACTER + ")?)";

    /** Only valid expressions must be tokenized the way RE2/J does it, since the library rejects any others before compiling. */
    private static final Pattern TOKEN = Pattern.compile(
            "\\\\Q(?<quoted>.*?)(?:\\\\E|\\z)"
                    + "|(?<flags>\\(\\?[a-zA-Z-]*\\))"
                    + "|\\{(?<least>0|[1-9]\\d{0,3})(?:,(?<most>0|[1-9]\\d{0,3})?)?}"
                    + "|\\[\\^?+" + IN_SET + "(?:(?!])" + IN_SET + ")*+]?"
                    + "|\\\\[pP]\\{[^}]*}|" + CHARACTER,
            Pattern.DOTALL);

    private RegexSize() {}

    /**
     * Whether compiling takes little time and memory. The expression may still be invalid, or too slow to match. The caller limits its
     * length.
     */
    public static boolean isSafeToCompile(String regex) {
        Deque<Long> groupStarts = new ArrayDeque<>();
        long atoms = 0;
        long repeatable = 0; // the atoms that a repetition at this position would repeat
        for (Matcher token = TOKEN.matcher(regex); atoms <= MAX_ATOMS && token.find(); ) {
            String text = token.group();
            if (token.group("least") != null) {
                long times = times(token);
                atoms += repeatable * (times - 1);
                repeatable *= times;
            } else if (token.group("quoted") != null) {
                atoms += token.group("quoted").length();
                repeatable = token.group("quoted").isEmpty() ? repeatable : 1;
            } else if (text.equals("(")) {
                groupStarts.push(atoms++);
                repeatable = 0;
            } else if (text.equals(")") && !groupStarts.isEmpty()) {
                repeatable = atoms - groupStarts.pop();
            } else if (token.group("flags") == null) {
                atoms++;
                repeatable = "*+?".contains(text) ? repeatable + 1 : 1;
            }
        }
        return atoms <= MAX_ATOMS;
    }

    private static long times(Matcher braces) {
        String max = braces.group("most");
        return Math.max(1, Long.parseLong(max == null ? braces.group("least") : max));
    }
}
