package io.gokafka.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives a user name from a certificate's subject. The first matching rule applies, and if none matches, the name is empty. Immutable. */
record NameRules(List<Rule> rules) implements UnaryOperator<String> {
    private static final Pattern RULE =
            Pattern.compile("\\G\\s*(?:DEFAULT|RULE:((?:\\\\.|[^\\\\/])*+)/((?:\\\\.|[^\\\\/])*+)/([LU]?))\\s*(?:,|$)");

    /** The time to compile a pattern can grow with the square of its length. */
    private static final int MAX_PATTERN_LENGTH = 10_000;

    /** One rule; {@code letters} is L or U for lower or upper case, or empty. */
    record Rule(Pattern pattern, String replacement, String letters) {}

    static NameRules parse(String text) {
        List<Rule> rules = new ArrayList<>();
        Matcher found = RULE.matcher(text);
        int end = 0;
        while (found.find()) {
            rules.add(
                    found.group(1) == null
                            ? new Rule(Pattern.compile("(?s).*"), "$0", "")
                            : checked(new Rule(compile(found.group(1)), found.group(2), found.group(3))));
            end = found.end();
        }
        if (rules.isEmpty() || end < text.length()) {
            throw new IllegalArgumentException("'" + text.substring(end)
                    + "' is not a valid rule; expected something like RULE:^CN=([^,]+).*$/$1/");
        }
        return new NameRules(List.copyOf(rules));
    }

    private static Pattern compile(String pattern) {
        if (pattern.length() > MAX_PATTERN_LENGTH) {
            throw new IllegalArgumentException("a pattern is " + pattern.length()
                    + " characters long, but the limit is " + MAX_PATTERN_LENGTH + "; split it into several rules");
        }
        return Pattern.compile(pattern);
    }

    /** A replacement that refers to a nonexistent group would otherwise fail only when a client connects. */
    private static Rule checked(Rule rule) {
        try {
            var _ = Pattern.compile(rule.pattern() + "|").matcher("").replaceFirst(rule.replacement());
            return rule;
        } catch (IndexOutOfBoundsException _) {
            throw new IllegalArgumentException(
                    "'" + rule.replacement() + "' refers to a capture group that is not in its pattern");
        }
    }

    @Override
    public String apply(String subject) {
        for (Rule rule : rules) {
            Matcher matcher = rule.pattern().matcher(subject);
            if (matcher.matches()) {
                StringBuilder name = new StringBuilder();
                matcher.appendReplacement(name, rule.replacement());
                return switch (rule.letters()) {
                    case "L" -> name.toString().toLowerCase(Locale.ROOT);
                    case "U" -> name.toString().toUpperCase(Locale.ROOT);
                    default -> name.toString();
                };
            }
        }
        return "";
    }
}
