package io.gokafka.transport.kafka.transaction;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListTransactions.Transaction;
import io.gokafka.api.request.RequestException;
import io.gokafka.common.text.RegexSize;
import java.util.List;

/**
 * A regular expression for transactional IDs, in RE2/J syntax as in Kafka. It comes from clients, so it must be safe to run: matching time
 * grows with the size of the compiled pattern and the length of an ID, and both are bounded.
 *
 * <p>Immutable.
 */
final class IdPattern {
    private static final int MAX_LENGTH = 1_024;

    /** In instructions. Plenty for a pattern of the maximum length, unless it has large repetition counts. */
    private static final int MAX_PROGRAM = 2_000;

    /** Instructions times characters, summed over all IDs. A few seconds at worst. */
    private static final long MAX_STEPS = 500_000_000L;

    private final Pattern pattern;

    private IdPattern(Pattern pattern) {
        this.pattern = pattern;
    }

    /**
     * Compiles a pattern.
     *
     * @throws RequestException with {@code INVALID_REGULAR_EXPRESSION} if it is invalid or too large
     */
    static IdPattern compile(String text) {
        if (text.length() > MAX_LENGTH) {
            throw invalid("the pattern must be at most " + MAX_LENGTH + " characters long, not " + text.length());
        }
        if (!RegexSize.isSafeToCompile(text)) {
            throw tooComplex(text);
        }
        Pattern pattern;
        try {
            pattern = Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw invalid("'" + text + "' is not a valid RE2 regular expression: " + e.getDescription());
        }
        if (pattern.programSize() > MAX_PROGRAM) {
            throw tooComplex(text);
        }
        return new IdPattern(pattern);
    }

    /**
     * The transactions whose entire ID matches.
     *
     * @throws RequestException with {@code INVALID_REGULAR_EXPRESSION} if matching could take too long
     */
    List<Transaction> select(List<Transaction> all) {
        long characters = all.stream()
                .mapToLong(transaction -> transaction.transactionalId().length())
                .sum();
        if (characters * pattern.programSize() > MAX_STEPS) {
            throw invalid("the pattern '" + pattern + "' is too expensive to match against " + all.size()
                    + " transactional IDs: simplify it");
        }
        return all.stream()
                .filter(transaction -> pattern.matches(transaction.transactionalId()))
                .toList();
    }

    private static RequestException tooComplex(String text) {
        return invalid("the pattern '" + text + "' is too complex: use smaller repetition counts in braces");
    }

    private static RequestException invalid(String problem) {
        return new RequestException(ErrorCode.INVALID_REGULAR_EXPRESSION, problem);
    }
}
