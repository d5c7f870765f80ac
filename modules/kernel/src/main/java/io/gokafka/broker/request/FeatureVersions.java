package io.gokafka.broker.request;

import io.gokafka.api.request.Feature;
import io.gokafka.broker.state.FeatureLevel;
import java.util.ArrayList;
import java.util.List;

/** The feature level and Kafka feature versions as reported to clients: the range that this broker supports, and the version in use. */
final class FeatureVersions {
    private FeatureVersions() {}

    /** For {@code DescribeBroker}. The level hold is not reported to Kafka clients, which expect the same features from every broker. */
    static List<Feature> withHold(FeatureLevel used, boolean holdsLevel) {
        List<Feature> features = at(used);
        if (holdsLevel) {
            features.add(new Feature(Feature.LEVEL_HOLD, 0, 1, 1));
        }
        return features;
    }

    static List<Feature> at(FeatureLevel used) {
        return new ArrayList<>(List.of(
                new Feature(Feature.LEVEL, FeatureLevel.BASE.number(), FeatureLevel.NEWEST.number(), used.number()),
                new Feature("group.version", 1, 1, 1),
                new Feature("metadata.version", 25, 25, 25), // 4.0-IV3: the consumer group protocol is complete
                new Feature("share.version", 0, 2, 2), // 2 includes dead letters
                new Feature("transaction.version", 0, 2, 2)));
    }
}
