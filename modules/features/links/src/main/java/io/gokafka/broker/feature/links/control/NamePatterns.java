package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicNames;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Patterns of topics or groups, in which {@code *} stands for any characters. Immutable. */
final class NamePatterns implements Predicate<String> {
    private static final int MOST = 1_000;
    private static final int LONGEST = 255;

    private final Set<String> names = new HashSet<>();
    private final List<List<String>> wildcards = new ArrayList<>();

    NamePatterns(Collection<String> patterns) {
        for (String pattern : patterns) {
            if (pattern.contains("*")) {
                wildcards.add(List.of(pattern.split("\\*", -1)));
            } else {
                names.add(pattern);
            }
        }
    }

    /** The topics of a source that a link copies. */
    static Predicate<SourceTopics.Topic> topicsOf(LinkScope scope) {
        Predicate<String> named = namesOf(scope);
        return topic -> !topic.internal() && named.test(topic.name());
    }

    /** The names of the topics that a link copies. */
    static Predicate<String> namesOf(LinkScope scope) {
        return new NamePatterns(scope.topics())
                .and(new NamePatterns(scope.excludedTopics()).negate())
                .and(name -> !TopicNames.isInternal(name));
    }

    /** Refuses patterns of topics that can match no topic. A regular expression is the usual mistake. */
    static void checkTopics(List<String> patterns) {
        check(patterns);
        for (String pattern : patterns) {
            if (TopicNames.problem(pattern.replace('*', 'x')).isPresent()) {
                throw LinkErrors.invalid("no topic can match '" + Printable.text(pattern)
                        + "': a pattern has the characters A-Z a-z 0-9 . _ - and * for any characters");
            }
        }
    }

    /** Refuses too many patterns, and patterns that are empty or too long. */
    static void check(List<String> patterns) {
        if (patterns.size() > MOST) {
            throw LinkErrors.invalid("there are " + patterns.size() + " patterns, and allowed are " + MOST + ": use *");
        }
        if (patterns.stream().anyMatch(pattern -> pattern.isEmpty() || pattern.length() > LONGEST)) {
            throw LinkErrors.invalid("a pattern has 1 to " + LONGEST + " characters");
        }
    }

    @Override
    public boolean test(String name) {
        return names.contains(name) || wildcards.stream().anyMatch(parts -> matches(parts, name));
    }

    /** The first place of each middle part is the best place, so nothing is tried twice. */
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
