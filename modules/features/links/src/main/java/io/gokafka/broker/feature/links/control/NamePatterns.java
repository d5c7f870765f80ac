package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicNames;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.text.Wildcards;
import java.util.List;
import java.util.function.Predicate;

/** A link's topic and group name patterns. */
final class NamePatterns {
    private static final int MAX_PATTERNS = 1_000;
    private static final int MAX_LENGTH = 255;

    private NamePatterns() {}

    /** The source topics that a link mirrors. */
    static Predicate<SourceTopics.Topic> topicsOf(LinkScope scope) {
        Predicate<String> named = namesOf(scope);
        return topic -> !topic.internal() && named.test(topic.name());
    }

    /** The names of the topics that a link mirrors. */
    static Predicate<String> namesOf(LinkScope scope) {
        return new Wildcards(scope.topics())
                .and(new Wildcards(scope.excludedTopics()).negate())
                .and(name -> !TopicNames.isInternal(name));
    }

    /** Rejects patterns that cannot match any topic. The usual mistake is a regular expression. */
    static void checkTopics(List<String> patterns) {
        check(patterns);
        for (String pattern : patterns) {
            if (TopicNames.problem(pattern.replace('*', 'x')).isPresent()) {
                throw LinkErrors.invalid("no topic can match '" + Printable.text(pattern)
                        + "': patterns may contain only A-Z a-z 0-9 . _ - and the wildcard *");
            }
        }
    }

    /** Rejects too many patterns, and patterns that are empty or too long. */
    static void check(List<String> patterns) {
        if (patterns.size() > MAX_PATTERNS) {
            throw LinkErrors.invalid("at most " + MAX_PATTERNS + " patterns are allowed, not " + patterns.size()
                    + ": use * to combine them");
        }
        if (patterns.stream().anyMatch(pattern -> pattern.isEmpty() || pattern.length() > MAX_LENGTH)) {
            throw LinkErrors.invalid("a pattern must be 1 to " + MAX_LENGTH + " characters long");
        }
    }
}
