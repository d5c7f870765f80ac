package io.gokafka.broker.feature.group.topics;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.common.text.RegexSize;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A regular expression for topic names, in RE2/J syntax. It comes from clients, so its cost must be bounded: RE2/J takes time proportional
 * to the size of the compiled pattern and the length of the names, and both are limited.
 *
 * <p>Threading: immutable.
 */
public final class TopicPattern {
    /** The longest pattern, in characters. */
    public static final int MAX_LENGTH = 1_024;

    /** The maximum size of a compiled pattern, in instructions. Only large repetition counts exceed it. */
    private static final int MAX_PROGRAM = 2_000;

    /** The limit on instructions times the characters of all names, which is a few seconds at worst. */
    private static final long MAX_STEPS = 500_000_000L;

    private final Pattern pattern;

    private TopicPattern(Pattern pattern) {
        this.pattern = pattern;
    }

    /**
     * Compiles a pattern.
     *
     * @throws RequestException {@code INVALID_REGULAR_EXPRESSION} if it is invalid or too large
     */
    public static TopicPattern compile(String text) {
        if (text.length() > MAX_LENGTH) {
            throw invalid("the pattern is " + text.length() + " characters long; the maximum is " + MAX_LENGTH);
        }
        String re2 = PosixNames.toRe2(text);
        if (!RegexSize.isSafeToCompile(re2)) {
            throw tooComplex(text);
        }
        Pattern pattern;
        try {
            pattern = Pattern.compile(re2);
        } catch (PatternSyntaxException e) {
            throw invalid("'" + text + "' is not a valid RE2 regular expression: " + e.getDescription());
        }
        if (pattern.programSize() > MAX_PROGRAM) {
            throw tooComplex(text);
        }
        return new TopicPattern(pattern);
    }

    /**
     * The names that match in full, excluding internal topics.
     *
     * @throws RequestException {@code INVALID_REGULAR_EXPRESSION} if matching could take too long
     */
    public SortedSet<String> matching(Collection<String> names) {
        long characters = names.stream().mapToLong(String::length).sum();
        if (characters * pattern.programSize() > MAX_STEPS) {
            throw invalid("the pattern '" + pattern + "' is too expensive to match against " + names.size()
                    + " topics; simplify it");
        }
        SortedSet<String> matching = new TreeSet<>();
        for (String name : names) {
            if (!TopicNames.isInternal(name) && pattern.matches(name)) {
                matching.add(name);
            }
        }
        return matching;
    }

    private static RequestException tooComplex(String text) {
        return invalid("the pattern '" + text + "' is too complex; use smaller repetition counts");
    }

    private static RequestException invalid(String problem) {
        return new RequestException(ErrorCode.INVALID_REGULAR_EXPRESSION, problem);
    }
}
