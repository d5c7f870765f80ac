package io.gokafka.broker.feature.links;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.feature.links.control.LinkControl;
import io.gokafka.broker.feature.links.mirror.MirrorManager;
import io.gokafka.broker.feature.links.mirror.MirrorPartitions;
import io.gokafka.broker.feature.links.source.LinkSources;
import io.gokafka.broker.security.access.FeatureRules;
import java.util.List;

/** Cluster links, which mirror topics and state from another cluster. */
public final class LinksFeature implements BrokerFeature {
    /** The feature's settings. */
    public static final List<ConfigKey<?>> KEYS = List.of(LinkControl.INTERVAL);

    @Override
    public int order() {
        return 70;
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return KEYS;
    }

    @Override
    public void addRules(FeatureRules rules) {
        LinkSources.addRules(rules);
        LinkControl.addRules(rules);
    }

    /** A link belongs to the cluster that hosts its mirror topics, and its secrets never leave the brokers. */
    @Override
    public FeatureState state() {
        return FeatureState.NONE;
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        return context -> install(context, settings);
    }

    private static void install(FeatureContext context, Settings settings) {
        LinkSources sources = LinkSources.install(context);
        MirrorPartitions mirrors = MirrorManager.install(context, sources::open, LinkControl.gates(context.kernel()));
        LinkControl.install(context, settings, sources, mirrors);
    }
}
