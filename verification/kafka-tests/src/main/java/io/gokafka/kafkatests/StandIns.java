package io.gokafka.kafkatests;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import kafka.cluster.Partition;
import kafka.network.SocketServer;
import kafka.server.KafkaApis;
import kafka.server.KafkaConfig;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.controller.ResultOrError;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.mockito.MockMakers;
import org.mockito.Mockito;
import org.mockito.stubbing.Answer;
import scala.Option;
import scala.jdk.javaapi.OptionConverters;

/** The parts of a Kafka broker that the tests' helpers ask. Each part asks gokafka through Kafka's protocol. */
final class StandIns {
    private StandIns() {}

    static SocketServer socketServer(KafkaConfig config, ToIntFunction<ListenerName> ports) {
        return of(
                SocketServer.class,
                Map.of("config", _ -> config, "boundPort", call -> ports.applyAsInt(call.getArgument(0))));
    }

    static KafkaApis apis(Cluster cluster, int id) {
        return of(
                KafkaApis.class,
                Map.of(
                        "isConsumerGroupProtocolEnabled",
                        _ -> true,
                        "metadataCache",
                        _ -> metadataCache(cluster, id),
                        "brokerId",
                        _ -> id,
                        "authorizerPlugin",
                        _ -> authorizer(cluster)));
    }

    static KRaftMetadataCache metadataCache(Cluster cluster, int id) {
        return of(
                KRaftMetadataCache.class,
                Map.of(
                        "numPartitions",
                                call -> cluster.topic(id, call.getArgument(0))
                                        .filter(topic -> topic.partitions().stream()
                                                .allMatch(each -> each.leaderId() >= 0
                                                        || !each.offlineReplicas()
                                                                .isEmpty()))
                                        .map(topic -> topic.partitions().size()),
                        "getLeaderAndIsr",
                                call -> cluster.partition(id, call.getArgument(0), call.getArgument(1))
                                        .map(each -> new LeaderAndIsr(
                                                each.leaderId(),
                                                each.leaderEpoch(),
                                                each.isrNodes(),
                                                LeaderRecoveryState.RECOVERED,
                                                0)),
                        "getPartitionLeaderEndpoint",
                                call -> cluster.partition(id, call.getArgument(0), call.getArgument(1))
                                        .filter(each -> each.leaderId() >= 0)
                                        .map(each -> new Node(
                                                each.leaderId(),
                                                "localhost",
                                                cluster.port(each.leaderId(), call.getArgument(2)))),
                        "contains",
                                call -> call.getArgument(0) instanceof TopicPartition each
                                        ? cluster.partition(id, each.topic(), each.partition())
                                                .isPresent()
                                        : cluster.topic(id, call.getArgument(0)).isPresent(),
                        "getTopicId",
                                call -> topicIds(cluster).getOrDefault(call.<String>getArgument(0), Uuid.ZERO_UUID),
                        "topicNamesToIds", _ -> topicIds(cluster),
                        "getAllTopics", _ -> topicIds(cluster).keySet(),
                        "hasAliveBroker",
                                call -> cluster.metadata().brokers().find(call.<Integer>getArgument(0)) != null));
    }

    static ReplicaManager replicas(Cluster cluster, int id) {
        return of(ReplicaManager.class, Map.of("onlinePartition", call -> {
            TopicPartition name = call.getArgument(0);
            return OptionConverters.toScala(cluster.partition(id, name.topic(), name.partition())
                    .filter(each -> cluster.isRunning(id) && each.replicaNodes().contains(id))
                    .map(each -> replica(each, id)));
        }));
    }

    private static Partition replica(MetadataResponsePartition partition, int id) {
        boolean leads = partition.leaderId() == id;
        return of(
                Partition.class,
                Map.of(
                        "isLeader",
                        _ -> leads,
                        "getLeaderEpoch",
                        _ -> partition.leaderEpoch(),
                        "leaderReplicaIdOpt",
                        _ -> Option.apply(partition.leaderId()),
                        "leaderLogIfLocal",
                        _ -> leads ? Option.apply(of(UnifiedLog.class, Map.of())) : Option.empty()));
    }

    static Controller controller(Cluster cluster) {
        return of(
                Controller.class,
                Map.of(
                        "isActive",
                        _ -> true,
                        "findAllTopicIds",
                        _ -> CompletableFuture.completedFuture(topicIds(cluster)),
                        "findTopicIds",
                        _ -> CompletableFuture.completedFuture(topicIds(cluster).entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey, each -> ResultOrError.of(each.getValue()))))));
    }

    private static Map<String, Uuid> topicIds(Cluster cluster) {
        return cluster.metadata().topics().stream()
                .collect(Collectors.toMap(MetadataResponseTopic::name, MetadataResponseTopic::topicId));
    }

    static Option<Plugin<Authorizer>> authorizer(Cluster cluster) {
        if (!cluster.hasAuthorizer()) {
            return Option.empty();
        }
        Authorizer authorizer = of(
                Authorizer.class,
                Map.of(
                        "acls",
                                call -> cluster.admin()
                                        .describeAcls(call.getArgument(0))
                                        .values()
                                        .get(),
                        "createAcls",
                                call -> {
                                    cluster.admin()
                                            .createAcls(call.<List<AclBinding>>getArgument(1))
                                            .all()
                                            .get();
                                    return List.of();
                                },
                        "deleteAcls",
                                call -> {
                                    cluster.admin()
                                            .deleteAcls(call.<List<AclBindingFilter>>getArgument(1))
                                            .all()
                                            .get();
                                    return List.of();
                                }));
        return Option.apply(Plugin.wrapInstance(authorizer, null, "authorizer.class.name"));
    }

    private static <T> T of(Class<T> type, Map<String, Answer<?>> methods) {
        Answer<?> internal = call -> {
            throw new UnsupportedOperationException("looks into a broker: " + call.getMethod());
        };
        return Mockito.mock(
                type,
                Mockito.withSettings()
                        .stubOnly()
                        .mockMaker(MockMakers.SUBCLASS)
                        .defaultAnswer(
                                call -> methods.getOrDefault(call.getMethod().getName(), internal)
                                        .answer(call)));
    }
}
