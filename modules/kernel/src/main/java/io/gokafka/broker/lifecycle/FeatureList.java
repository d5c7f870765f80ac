package io.gokafka.broker.lifecycle;

import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.http.HttpPort;
import java.util.List;
import java.util.function.BiFunction;

/** The features of one broker. Forwards each call to all of them, in list order. */
record FeatureList(List<BrokerFeature.Instance> instances, List<FeatureState> states)
        implements BrokerFeature.Instance {
    static FeatureList create(List<BrokerFeature> features, Settings settings, TopicDirectory topics) {
        return new FeatureList(
                features.stream()
                        .map(feature -> feature.create(settings, topics))
                        .toList(),
                features.stream().map(BrokerFeature::state).toList());
    }

    @Override
    public void install(FeatureContext context) {
        states.forEach(context::declare);
        instances.forEach(feature -> feature.install(context));
    }

    @Override
    public List<HttpPort> ports() {
        return instances.stream().flatMap(feature -> feature.ports().stream()).toList();
    }

    @Override
    public Requests watch(Requests requests) {
        return wrap(requests, BrokerFeature.Instance::watch);
    }

    @Override
    public Consensus watch(Consensus consensus) {
        return wrap(consensus, BrokerFeature.Instance::watch);
    }

    @Override
    public Security watch(String transport, Security security) {
        return wrap(security, (feature, inner) -> feature.watch(transport, inner));
    }

    private <T> T wrap(T part, BiFunction<BrokerFeature.Instance, T, T> watch) {
        T wrapped = part;
        for (BrokerFeature.Instance feature : instances) {
            wrapped = watch.apply(feature, wrapped);
        }
        return wrapped;
    }
}
