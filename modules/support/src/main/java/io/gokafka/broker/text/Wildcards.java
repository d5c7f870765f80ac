package io.gokafka.broker.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Matches names against patterns, in which {@code *} matches any characters. Immutable. */
public final class Wildcards implements Predicate<String> {
    private final Set<String> names = new HashSet<>();
    private final List<List<String>> wildcards = new ArrayList<>();

    /** Without a pattern, no name matches. */
    public Wildcards(Collection<String> patterns) {
        for (String pattern : patterns) {
            if (pattern.contains("*")) {
                wildcards.add(List.of(pattern.split("\\*", -1)));
            } else {
                names.add(pattern);
            }
        }
    }

    @Override
    public boolean test(String name) {
        return names.contains(name) || wildcards.stream().anyMatch(parts -> matches(parts, name));
    }

    /** The earliest match of each middle part is always the best one, so there is no backtracking. */
    private static boolean matches(List<String> parts, String name) {
        if (!name.startsWith(parts.getFirst())) {
            return false;
        }
        int from = parts.getFirst().length();
        for (String part : parts.subList(1, parts.size() - 1)) {
            int found = name.indexOf(part, from);
            if (found < 0) {
                return false;
            }
            from = found + part.length();
        }
        return name.length() - parts.getLast().length() >= from && name.endsWith(parts.getLast());
    }
}
