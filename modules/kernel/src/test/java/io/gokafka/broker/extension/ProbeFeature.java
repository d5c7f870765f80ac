package io.gokafka.broker.extension;

import io.gokafka.api.config.Settings;
import io.gokafka.api.transport.TopicDirectory;

/** A feature without state, through which a test looks at what the kernel gives to features. */
public record ProbeFeature(BrokerFeature.Instance instance) implements BrokerFeature {
    @Override
    public FeatureState state() {
        return FeatureState.NONE;
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        return instance;
    }
}
