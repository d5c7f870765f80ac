package io.gokafka.broker.feature.links;

import io.gokafka.api.config.Settings;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;

/** Links to other clusters. */
public final class LinksFeature implements BrokerFeature {
    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        return LinksFeature::install;
    }

    private static void install(FeatureContext context) {}
}
