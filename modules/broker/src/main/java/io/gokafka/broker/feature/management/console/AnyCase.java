package io.gokafka.broker.feature.management.console;

import java.util.Locale;
import java.util.function.Predicate;

/** Tells whether a text contains another in any case. The time is linear, whatever both texts are. Immutable. */
final class AnyCase implements Predicate<String> {
    /** The JDK's search is faster as a rule, but its worst time is the product of both lengths. */
    private static final long MOST_JDK_STEPS = 1 << 24;

    private final String wanted;

    /** For each length of a partial match, the length of the next shorter one (Knuth, Morris and Pratt). */
    private final int[] shorter;

    AnyCase(String search) {
        wanted = lower(search);
        shorter = new int[wanted.length() + 1];
        for (int i = 1; i < wanted.length(); i++) {
            shorter[i + 1] = extended(shorter[i], wanted.charAt(i));
        }
    }

    @Override
    public boolean test(String text) {
        String lower = lower(text);
        if ((long) lower.length() * wanted.length() <= MOST_JDK_STEPS) {
            return lower.contains(wanted);
        }
        int matched = 0;
        for (int i = 0; i < lower.length() && matched < wanted.length(); i++) {
            matched = extended(matched, lower.charAt(i));
        }
        return matched == wanted.length();
    }

    private int extended(int matched, char next) {
        int length = matched;
        while (length > 0 && wanted.charAt(length) != next) {
            length = shorter[length];
        }
        return wanted.charAt(length) == next ? length + 1 : 0;
    }

    /** The JDK takes quadratic time for a text of dotted capital Is or of capital sigmas. */
    private static String lower(String text) {
        return text.replace('İ', 'i').replace('Σ', 'σ').replace('ς', 'σ').toLowerCase(Locale.ROOT);
    }
}
