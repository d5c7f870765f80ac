package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.LinkScope;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.transfer.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the patterns of a link whose topics or groups the source hides. A source omits what the link's user may not describe from its
 * listings, so the link would silently copy less than it was asked to. The source does reject a request for such a name, even if nothing
 * has that name, so one sample name per pattern reveals a missing permission.
 */
final class HiddenNames {
    /** Replaces the wildcard. It begins with a digit so that no likely prefix ACL covers it by accident. */
    private static final String SAMPLE = "0-link-permission-check";

    private static final int MAX_ACL_PATTERNS = 5_000;

    private static final String HIDDEN_TOPICS =
            "The source hides topics from the link's user, so they would not be copied. Grant that user Read and DescribeConfigs on them"
                    + " at the source, or leave them out with --topics or --exclude. Affected patterns";
    private static final String HIDDEN_GROUPS =
            "The source hides groups from the link's user, so their offsets would not be copied. Grant that user Describe on them"
                    + " at the source, or limit --groups to the names and prefixes that its ACLs cover. Affected patterns";

    private HiddenNames() {}

    /** Blocks, and throws {@link SourceException}. */
    static List<Finding> find(Source source, LinkScope scope) {
        List<Finding> findings = new ArrayList<>();
        List<String> topics = Stream.concat(scope.topics().stream(), topicsWithAcls(source))
                .distinct()
                .toList();
        hidden(topics, NamePatterns.namesOf(scope), source.topics()::hidden)
                .forEach(pattern -> findings.add(obstacle(HIDDEN_TOPICS, pattern)));
        hidden(scope.groups(), _ -> true, source.groups()::hidden)
                .forEach(pattern -> findings.add(obstacle(HIDDEN_GROUPS, pattern)));
        return findings;
    }

    /**
     * A topic's own ACLs can hide it although the sample is visible: a deny ACL does, and so does any ACL with Kafka's
     * {@code allow.everyone.if.no.acl.found}. Groups need no such search, because a user who may read the ACLs gets all groups listed.
     */
    private static Stream<String> topicsWithAcls(Source source) {
        try {
            return source.access().acls().acls().stream()
                    .filter(acl -> acl.type() == ResourceType.TOPIC)
                    .map(Acl::pattern)
                    .distinct()
                    .limit(MAX_ACL_PATTERNS);
        } catch (SourceException e) {
            return Stream.empty(); // only a link with --acls requires this permission
        }
    }

    private static List<String> hidden(
            List<String> patterns, Predicate<String> isCopied, Function<Collection<String>, List<String>> ask) {
        List<String> samples =
                patterns.stream().map(HiddenNames::sample).filter(isCopied).toList();
        Set<String> hidden = samples.isEmpty() ? Set.of() : Set.copyOf(ask.apply(samples));
        return patterns.stream()
                .filter(pattern -> hidden.contains(sample(pattern)))
                .toList();
    }

    private static String sample(String pattern) {
        return pattern.replace("*", SAMPLE);
    }

    private static Finding obstacle(String text, String pattern) {
        return Finding.of(Finding.Kind.OBSTACLE, text, "'" + pattern + "'");
    }
}
