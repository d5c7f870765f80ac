package io.gokafka.broker.feature.prefix;

import io.gokafka.api.TopicNames;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.CheckPrefixLimits;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.security.access.Caller;
import io.gokafka.broker.security.access.Changes;
import io.gokafka.broker.security.access.FeatureRules;
import java.util.Map;
import java.util.TreeMap;

/** Who may see and change prefix limits. No topic permission allows a change, so a team cannot raise its own limits. */
final class PrefixRights {
    static final Right TO_CHANGE = Right.cluster(Operation.ALTER);
    static final Right TO_SEE_ALL = Right.cluster(Operation.DESCRIBE);

    private PrefixRights() {}

    static void addTo(FeatureRules rules) {
        rules.add(AlterPrefixLimits.class, (r, who) -> who.change(TO_CHANGE, r, auditLine(r)));
        rules.add(DescribePrefixLimits.class, (r, who) -> who.ask(r).thenApply(all -> visible(all, who)));
        rules.add(
                CheckPrefixLimits.class,
                (r, who) -> (r.changes().isEmpty() ? who : who.needs(TO_SEE_ALL))
                        .ask(new CheckPrefixLimits(
                                r.changes(),
                                r.topics().stream()
                                        .filter(topic -> who.sees(topic.name()))
                                        .toList())));
    }

    /** No topic name contains a star, so an ACL for a single topic reveals no prefix. */
    private static DescribePrefixLimits.Result visible(DescribePrefixLimits.Result all, Caller who) {
        return who.has(TO_SEE_ALL)
                ? all
                : new DescribePrefixLimits.Result(all.prefixes().stream()
                        .filter(each -> who.sees(each.prefix() + "*"))
                        .toList());
    }

    static String auditLine(AlterPrefixLimits request) {
        Map<String, String> values = new TreeMap<>();
        request.set().forEach((kind, value) -> values.put(kind.key(), value.toString()));
        request.remove().forEach(kind -> values.put(kind.key(), "none"));
        return Changes.trial(request.validateOnly()) + "limits of prefix '"
                + Changes.cut(request.prefix(), TopicNames.MAX_LENGTH) + "*': " + values;
    }
}
