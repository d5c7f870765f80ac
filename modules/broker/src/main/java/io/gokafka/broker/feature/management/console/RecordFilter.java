package io.gokafka.broker.feature.management.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.gokafka.api.RegexSize;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.search.AnyCase;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What a search looks for: a text in any case, or a regular expression of RE2, which takes linear time. */
final class RecordFilter {
    private static final int MAX_LENGTH = 256;
    private static final int MAX_PROGRAM = 500;

    /** The size of a pattern times that of a text; about a second at worst. */
    private static final long MAX_STEPS = 100_000_000;

    private RecordFilter() {}

    static Predicate<Record> of(Fields fields) {
        String where = fields.choice("in", List.of("all", "key", "value", "headers"));
        String search = fields.text("search").orElse("");
        if (search.isEmpty()) {
            return _ -> true;
        }
        if (search.length() > MAX_LENGTH) {
            throw Fields.invalid("a search has up to " + MAX_LENGTH + " characters; shorten it");
        }
        Predicate<String> finds = fields.flag("regex") ? pattern(search) : new AnyCase(search);
        Predicate<Record> key = record -> isIn(record.key(), finds);
        Predicate<Record> value = record -> isIn(record.value(), finds);
        Predicate<Record> headers = record -> !record.headers().isEmpty()
                && record.headers().stream()
                        .anyMatch(header -> finds.test(header.key()) || isIn(header.value(), finds));
        return switch (where) {
            case "key" -> key;
            case "value" -> value;
            case "headers" -> headers;
            default -> value.or(key).or(headers);
        };
    }

    private static boolean isIn(byte @Nullable [] bytes, Predicate<String> finds) {
        return bytes != null && finds.test(new String(bytes, UTF_8));
    }

    private static Predicate<String> pattern(String search) {
        Pattern pattern = compile(search);
        if (pattern.programSize() > MAX_PROGRAM) {
            throw refused("this regular expression would run too long; use smaller numbers in braces");
        }
        return text -> {
            if ((long) text.length() * pattern.programSize() > MAX_STEPS) {
                throw refused("this regular expression would run too long on a record of " + text.length()
                        + " characters; shorten it, or search for plain text");
            }
            return pattern.matcher(text).find();
        };
    }

    private static Pattern compile(String search) {
        if (!RegexSize.isSafeToCompile(search)) {
            throw refused("this regular expression would run too long; use smaller numbers in braces");
        }
        try {
            return Pattern.compile(search);
        } catch (PatternSyntaxException e) {
            throw refused("this is no regular expression of RE2: " + e.getDescription()
                    + "; correct it, or search for plain text");
        }
    }

    private static RequestException refused(String why) {
        return new RequestException(ErrorCode.INVALID_REGULAR_EXPRESSION, why);
    }
}
