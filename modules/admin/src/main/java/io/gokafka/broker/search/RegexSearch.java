package io.gokafka.broker.search;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.common.text.RegexSize;
import java.util.ArrayList;
import java.util.List;

/** An RE2 regular expression, which runs in linear time. Throws {@link RequestException} if it would still run too long. */
final class RegexSearch implements TextSearch {
    private static final int MAX_PROGRAM = 500;

    /** The limit on pattern size times text length, which takes about a second at worst. */
    private static final long MAX_STEPS = 100_000_000;

    /** The same limit for finding all hits in a text, where each hit may scan to the end. */
    private static final long MAX_HIT_STEPS = 2_000_000;

    private static final String TOO_LONG = "this regular expression is too expensive; use smaller repetition counts";

    private final Pattern pattern;

    RegexSearch(String expression) {
        if (!RegexSize.isSafeToCompile(expression)) {
            throw refused(TOO_LONG);
        }
        try {
            pattern = Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            throw refused(
                    "invalid RE2 regular expression: " + e.getDescription() + "; fix it or search for plain text");
        }
        if (pattern.programSize() > MAX_PROGRAM) {
            throw refused(TOO_LONG);
        }
    }

    @Override
    public boolean test(String text) {
        if (steps(text) > MAX_STEPS) {
            throw refused("this regular expression is too expensive for a record of " + text.length()
                    + " characters; shorten it or search for plain text");
        }
        return pattern.matcher(text).find();
    }

    @Override
    public List<Hit> hits(String text, int most) {
        long tries = steps(text) > MAX_STEPS ? 0 : Math.clamp(MAX_HIT_STEPS / Math.max(1, steps(text)), 1, most);
        List<Hit> hits = new ArrayList<>();
        Matcher matcher = pattern.matcher(text);
        for (int i = 0; i < tries && matcher.find(); i++) {
            if (matcher.end() > matcher.start()) {
                hits.add(new Hit(matcher.start(), matcher.end()));
            }
        }
        return hits;
    }

    private long steps(String text) {
        return (long) text.length() * pattern.programSize();
    }

    private static RequestException refused(String why) {
        return new RequestException(ErrorCode.INVALID_REGULAR_EXPRESSION, why);
    }
}
