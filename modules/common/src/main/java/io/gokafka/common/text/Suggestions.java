package io.gokafka.common.text;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Finds the names that a user may have meant by a misspelled or incomplete one. */
public final class Suggestions {
    private static final int MAX_SUGGESTIONS = 3;

    private Suggestions() {}

    /** The names closest to a word, followed by those that start with it. */
    public static List<String> near(String word, Collection<String> names) {
        int limit = Math.max(1, Math.min(3, word.replace("-", "").length() / 3));
        int least = names.stream().mapToInt(name -> distance(word, name)).reduce(limit, Math::min);
        Stream<String> close = names.stream().filter(name -> distance(word, name) == least);
        Stream<String> longer = names.stream().filter(name -> word.length() > 3 && name.startsWith(word));
        return Stream.concat(close, longer).distinct().limit(MAX_SUGGESTIONS).toList();
    }

    /** " (did you mean a or b?)", or nothing. */
    public static String didYouMean(String word, Collection<String> names) {
        return question(near(word, names));
    }

    /** The same question for names that the caller has chosen. */
    public static String question(List<String> near) {
        return near.isEmpty() ? "" : " (did you mean " + String.join(" or ", near) + "?)";
    }

    /** The Levenshtein distance, except that swapping two adjacent characters counts as one edit. */
    public static int distance(String a, String b) {
        int[] twoAbove = {};
        int[] above = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            above[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int[] row = new int[b.length() + 1];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int change = above[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(change, 1 + Math.min(above[j], row[j - 1]));
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    row[j] = Math.min(row[j], twoAbove[j - 2] + 1);
                }
            }
            twoAbove = above;
            above = row;
        }
        return above[b.length()];
    }
}
