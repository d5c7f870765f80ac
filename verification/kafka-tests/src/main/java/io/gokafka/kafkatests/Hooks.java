package io.gokafka.kafkatests;

import java.util.HashMap;
import java.util.Map;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.metadata.BrokerState;
import org.jspecify.annotations.Nullable;

/** What runs in the place of the methods that {@link Agent} names. */
public final class Hooks {
    private Hooks() {}

    /** The result is the replaced method's result. */
    public static @Nullable Object call(String method, Object self, Object[] arguments) throws Exception {
        Cluster cluster = Cluster.ofTest();
        return switch (self) {
            case BrokerServer broker -> ofBroker(method, broker, arguments, cluster);
            case ControllerServer controller -> ofController(method, controller, cluster);
            case ClusterInstance instance
            when method.equals("setClientSaslConfig") -> withLogin(instance, (Map<?, ?>) arguments[0]);
            default -> ofHelper(method, arguments, cluster);
        };
    }

    private static @Nullable Object ofBroker(String method, BrokerServer broker, Object[] arguments, Cluster cluster) {
        int id = broker.config().nodeId();
        switch (method) {
            case "startup" -> cluster.start(broker.config());
            case "shutdown" -> cluster.stop(id);
            default -> {}
        }
        return switch (method) {
            case "isShutdown" -> !cluster.isRunning(id);
            case "brokerState" -> cluster.isRunning(id) ? BrokerState.RUNNING : BrokerState.NOT_RUNNING;
            case "boundPort" -> cluster.port(id, (ListenerName) arguments[0]);
            case "socketServer" -> StandIns.socketServer(broker.config(), listener -> cluster.port(id, listener));
            case "replicaManager" -> StandIns.replicas(cluster, id);
            case "metadataCache" -> StandIns.metadataCache(cluster, id);
            case "dataPlaneRequestProcessor" -> StandIns.apis(cluster, id);

            case "authorizerPlugin" -> StandIns.authorizer(cluster);
            case "clusterId" -> cluster.metadata().clusterId();
            default -> null;
        };
    }

    /** Every broker of gokafka takes the controller's requests. */
    private static @Nullable Object ofController(String method, ControllerServer controller, Cluster cluster) {
        return switch (method) {
            case "startup" -> {
                cluster.configureController(controller.config());
                yield controller.socketServerFirstBoundPortFuture().complete(1);
            }
            case "controller" -> StandIns.controller(cluster);
            case "socketServer" -> StandIns.socketServer(controller.config(), listener -> cluster.port(0, listener));
            case "authorizerPlugin" -> StandIns.authorizer(cluster);
            case "clusterId" -> cluster.metadata().clusterId();
            default -> null;
        };
    }

    private static @Nullable Object ofHelper(String method, Object[] arguments, Cluster cluster) throws Exception {
        switch (method) {
            case "close", "shutdownServers" -> cluster.close();
            case "ensureConsistentKRaftMetadata",
                    "ensureConsistentMetadata",
                    "waitForUserScramCredentialToAppearOnAllBrokers" -> cluster.awaitSameMetadata();
            case "waitTopicDeletion", "verifyTopicDeletion" -> cluster.awaitDeletion((String) arguments[0]);
            case "createOffsetsTopicWithAdmin" -> cluster.createOffsetsTopic();
            case "createTransactionStateTopic" -> cluster.createTransactionTopic();
            default -> {}
        }
        return method.endsWith("Enabled") ? Boolean.FALSE : null; // gokafka has no unstable APIs, and assigns at once
    }

    /** Kafka's helper logs in by PLAIN, which gokafka offers only over TLS. */
    private static Map<?, ?> withLogin(ClusterInstance instance, Map<?, ?> configs) {
        Map<Object, Object> all = new HashMap<>();
        if (instance.config().brokerSecurityProtocol() == SecurityProtocol.SASL_PLAINTEXT) {
            all.putAll(
                    Map.of(
                            "security.protocol",
                            "SASL_PLAINTEXT",
                            "sasl.mechanism",
                            "SCRAM-SHA-256",
                            "sasl.jaas.config",
                            "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"plain-admin\" password=\"plain-admin-secret\";"));
        }
        all.putAll(configs);
        return all;
    }
}
