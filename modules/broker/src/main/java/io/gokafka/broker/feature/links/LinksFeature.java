package io.gokafka.broker.feature.links;

import io.gokafka.api.config.Settings;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.feature.links.copy.Copiers;
import io.gokafka.broker.feature.links.source.LinkSources;
import io.gokafka.broker.security.access.FeatureRules;

/** Links to other clusters. */
public final class LinksFeature implements BrokerFeature {
    @Override
    public void addRules(FeatureRules rules) {
        LinkSources.addRules(rules);
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        return LinksFeature::install;
    }

    private static void install(FeatureContext context) {
        LinkSources sources = LinkSources.install(context);
        var _ = Copiers.install(context, sources::open);
    }
}
