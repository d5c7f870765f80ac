package io.gokafka.broker.feature.rest;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.feature.contract.SchemaCache;
import io.gokafka.broker.http.HttpPort;
import io.gokafka.broker.http.HttpProfile;
import io.gokafka.broker.http.KnownHosts;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The REST API for applications. It opens a port only if {@code rest-addr} is set. */
public final class RestFeature implements BrokerFeature {
    /** After the features whose services the routes use. */
    @Override
    public int order() {
        return 950;
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return RestKeys.ALL;
    }

    @Override
    public FeatureState state() {
        return FeatureState.NONE;
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        return new RestOnBroker(settings, topics, new CompletableFuture<>());
    }

    /** The port starts listening before the feature is installed, so the routes are supplied later. */
    private record RestOnBroker(Settings settings, TopicDirectory topics, CompletableFuture<Routes> installed)
            implements Instance {
        @Override
        public List<HttpPort> ports() {
            return settings.get(RestKeys.ADDRESS).stream()
                    .map(address -> new HttpPort(
                            BrokerInfo.REST,
                            address,
                            (requests, security) -> new RestHandler(
                                    requests,
                                    new Admission(security, KnownHosts.of(settings, address)),
                                    HttpProfile.applications(RestKeys.maxConnections(settings)),
                                    installed),
                            true))
                    .toList();
        }

        @Override
        public void install(FeatureContext context) {
            Routes routes = new Routes();
            new JobRoutes(SchemaCache.of(context)).addTo(routes);
            routes.add("POST", "/v1/topics/{topic}/records", new ProduceRoute(context, topics));
            OpenApi.addTo(routes);

            installed.complete(routes);
        }
    }
}
