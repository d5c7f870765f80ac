package io.gokafka.broker.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A case-insensitive substring search, in linear time for any input. Immutable. */
public final class AnyCase implements TextSearch {
    /** The JDK's search is usually faster, but its worst case is the product of both lengths. */
    private static final long MAX_JDK_STEPS = 1 << 24;

    private final String wanted;

    /** The Knuth-Morris-Pratt failure function: for each partial match length, the next shorter one. */
    private final int[] shorter;

    /** Searches for this text. */
    public AnyCase(String search) {
        wanted = lower(search);
        shorter = new int[wanted.length() + 1];
        for (int i = 1; i < wanted.length(); i++) {
            shorter[i + 1] = extended(shorter[i], wanted.charAt(i));
        }
    }

    @Override
    public boolean test(String text) {
        String lower = lower(text);
        if ((long) lower.length() * wanted.length() <= MAX_JDK_STEPS) {
            return lower.contains(wanted);
        }
        int matched = 0;
        for (int i = 0; i < lower.length() && matched < wanted.length(); i++) {
            matched = extended(matched, lower.charAt(i));
        }
        return matched == wanted.length();
    }

    @Override
    public List<Hit> hits(String text, int most) {
        String lower = lower(text);
        List<Hit> hits = new ArrayList<>();
        int matched = 0;
        for (int i = 0; i < lower.length() && hits.size() < most && !wanted.isEmpty(); i++) {
            matched = extended(matched, lower.charAt(i));
            if (matched == wanted.length()) {
                hits.add(new Hit(i + 1 - matched, i + 1));
                matched = 0;
            }
        }
        return hits;
    }

    private int extended(int matched, char next) {
        int length = matched;
        while (length > 0 && wanted.charAt(length) != next) {
            length = shorter[length];
        }
        return wanted.charAt(length) == next ? length + 1 : 0;
    }

    /** The JDK takes quadratic time on runs of dotted capital I or capital sigma. Replacing the former also preserves the length. */
    private static String lower(String text) {
        return text.replace('İ', 'i').replace('Σ', 'σ').replace('ς', 'σ').toLowerCase(Locale.ROOT);
    }
}
