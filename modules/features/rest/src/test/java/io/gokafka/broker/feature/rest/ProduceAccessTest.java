package io.gokafka.broker.feature.rest;

import static io.gokafka.broker.feature.rest.ProduceClient.error;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.http.HttpPort;
import io.gokafka.broker.http.HttpProfile;
import io.gokafka.broker.http.KnownHosts;
import io.gokafka.broker.lifecycle.HttpReply;
import io.gokafka.broker.lifecycle.WholeBrokers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What depends on the user who produces. */
final class ProduceAccessTest {
    private static final String ONE = "{'records': [{'value': 'a'}]}";

    /** The real route on a port that takes the user from the test, since a login would need TLS. */
    private static final class ChosenUser implements BrokerFeature {
        private static final HostPort ADDRESS = new HostPort("127.0.0.1", 0);

        volatile String name = "";

        @Override
        public FeatureState state() {
            return FeatureState.NONE;
        }

        @Override
        public Instance create(Settings settings, TopicDirectory topics) {
            CompletableFuture<Routes> installed = new CompletableFuture<>();
            Admission admission = new Admission(Security.OFF, KnownHosts.of(settings, ADDRESS));
            return new Instance() {
                @Override
                public List<HttpPort> ports() {
                    return List.of(new HttpPort(
                            "rest",
                            ADDRESS,
                            (Requests requests, Security _) ->
                                    new RestHandler(requests, admission, HttpProfile.applications(10), installed),
                            true));
                }

                @Override
                public void install(FeatureContext context) {
                    ProduceRoute route = new ProduceRoute(context, topics);
                    Routes routes = new Routes();
                    routes.add("POST", "/v1/topics/{topic}/records", call -> {
                        String user = name;
                        RequestContext client = call.client().with(() -> user);
                        return route.respond(new RestCall(call.http(), call.name(), client, call.broker()));
                    });
                    installed.complete(routes);
                }
            };
        }
    }

    @Test
    void onlyWritersProduceAndEachHasItsOwnKeys(@TempDir Path folder) {
        ChosenUser user = new ChosenUser();
        try (WholeBrokers broker =
                new WholeBrokers(folder).withFeatures(List.of(user)).startCluster(1, "security=allowed")) {
            broker.call(new CreateTopic("orders", 1, 1, Map.of(), false));
            broker.call(new AlterAcls(
                    List.of(
                            Acl.allow("ann", Operation.WRITE, ResourceType.TOPIC, "*"),
                            Acl.allow("bob", Operation.WRITE, ResourceType.TOPIC, "orders"),
                            Acl.allow("eve", Operation.READ, ResourceType.TOPIC, "orders")),
                    List.of()));
            ProduceClient orders = new ProduceClient(broker, "orders");
            ProduceClient missing = new ProduceClient(broker, "missing");

            user.name = "eve";
            error(orders.post("k", ONE), 403, "TOPIC_DENIED");
            error(missing.post("k", ONE), 403, "TOPIC_DENIED");
            user.name = "ann";
            error(missing.post("k", ONE), 403, "TOPIC_DENIED");
            HttpReply first = orders.post("k", ONE);
            user.name = "bob";
            assertEquals(200, orders.post("k", ONE).status());
            user.name = "ann";
            assertEquals(first, orders.post("k", ONE));
            assertEquals(2, orders.records().size());
        }
    }
}
