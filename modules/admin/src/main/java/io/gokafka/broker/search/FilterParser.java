package io.gokafka.broker.search;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.search.FieldCondition.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a filter such as {@code customer.country = DE and total > 100}. See {@code docs/guides/console.md} for the syntax. Single use. */
final class FilterParser {
    private static final int MAX_CONDITIONS = 8;
    private static final Pattern SPACE = Pattern.compile("\\s*");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
    private static final Pattern NAME = Pattern.compile("[^\\s.\\[\\]=!<>~\"'()]+");
    private static final Pattern DOT = Pattern.compile("\\.");
    private static final Pattern INDEX = Pattern.compile("\\[\\d{1,9}]");
    private static final Pattern OPERATOR = Pattern.compile("==?|!=|<=?|>=?|~");
    private static final Pattern WORD = Pattern.compile("[^\\s\"'=<>~]\\S*");
    private static final Pattern AND = Pattern.compile("(?i)and\\b|&&");
    private static final Pattern OR = Pattern.compile("(?i)or\\b|\\|\\|");

    private final String text;
    private int at;
    private String token = "";
    private int conditions;

    private FilterParser(String text) {
        this.text = text;
    }

    /** The filter's alternatives, each a list of conditions that must all hold. A blank filter has none. */
    static List<List<FieldCondition>> parse(String filter) {
        return filter.isBlank() ? List.of() : new FilterParser(filter).alternatives();
    }

    private List<List<FieldCondition>> alternatives() {
        List<List<FieldCondition>> alternatives = new ArrayList<>();
        do {
            List<FieldCondition> all = new ArrayList<>();
            do {
                all.add(condition());
            } while (takesWord(AND));
            alternatives.add(all);
        } while (takesWord(OR));
        if (at < text.length()) {
            throw expected("'and' or 'or' (quote values that contain spaces)");
        }
        return alternatives;
    }

    private FieldCondition condition() {
        if (++conditions > MAX_CONDITIONS) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "a filter can have at most " + MAX_CONDITIONS + " conditions; shorten it");
        }
        List<Step> path = new ArrayList<>();
        boolean isField = takesWord(DOT);
        path.add(name());
        boolean isOnKey = !isField && token.equals("key");
        if (isOnKey || (!isField && token.equals("value"))) {
            path.clear();
        }
        while (takes(INDEX) || takes(DOT)) {
            path.add(token.equals(".") ? name() : new Step.Index(Integer.parseInt(inner())));
        }
        if (!takesWord(OPERATOR)) {
            throw expected("one of = != < <= > >= ~");
        }
        String operator = token;
        boolean isQuoted = takesWord(QUOTED);
        if (!isQuoted && !takes(WORD)) {
            throw expected("a value");
        }
        return new FieldCondition(isOnKey, path, operator, isQuoted ? inner() : token, isQuoted);
    }

    private Step name() {
        if (takes(QUOTED)) {
            return new Step.Name(inner());
        }
        if (!takes(NAME)) {
            throw expected("a field name");
        }
        return new Step.Name(token);
    }

    /** The last token without its quotes or brackets. */
    private String inner() {
        return token.substring(1, token.length() - 1);
    }

    private boolean takesWord(Pattern pattern) {
        return takes(SPACE) && takes(pattern);
    }

    private boolean takes(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            return false;
        }
        token = matcher.group();
        at = matcher.end();
        return true;
    }

    private RequestException expected(String what) {
        return new RequestException(
                ErrorCode.INVALID_REQUEST,
                "invalid filter at character " + (at + 1) + ": expected " + what
                        + ". Example: customer.country = DE and total > 100");
    }
}
