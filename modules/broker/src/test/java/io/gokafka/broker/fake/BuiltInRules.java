package io.gokafka.broker.fake;

import io.gokafka.broker.feature.BuiltInFeatures;
import io.gokafka.broker.security.access.FeatureRules;

/** The rules of all built-in features, for tests of the guard that have no broker. */
public final class BuiltInRules {
    private BuiltInRules() {}

    /** New rules, which have seen no request. */
    public static FeatureRules create() {
        FeatureRules rules = new FeatureRules();
        BuiltInFeatures.all().forEach(feature -> feature.addRules(rules));
        return rules;
    }
}
