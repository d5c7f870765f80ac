package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Three brokers on sockets, whose metadata a test sets one by one. A real Kafka broker cannot be told to fall behind. */
public final class ScriptedKafka implements AutoCloseable {
    /** What one broker tells. */
    public static final class Broker {
        public volatile List<String> topics = List.of();

        /** Users with an ACL that allows, and with an ACL that denies, to read the topic {@code scripted}. */
        public volatile List<String> allowed = List.of();

        public volatile List<String> denied = List.of();

        /** How many brokers this broker names. */
        public volatile int knownBrokers = 3;

        /** Each group is named after its protocol. */
        volatile List<String> groups = List.of();

        volatile String clusterId = "scripted";
        volatile LongSupplier metadataOffset = () -> 99;
    }

    /** What the controller tells. */
    volatile long highWatermark = 100;

    /** How far the first broker has fetched the metadata log. */
    volatile long fetched = 100;

    /** The highest {@code metadata.version} that the brokers support. */
    volatile short metadataVersion = 30;

    volatile boolean refusesQuorum;

    /** The gokafka feature level that the cluster uses, or 0 for Kafka. */
    volatile short gokafkaLevel;

    private final boolean hasKraft;
    private final List<Broker> brokers = List.of(new Broker(), new Broker(), new Broker());
    private final List<ServerSocket> ports = new ArrayList<>();
    private final Queue<Socket> clients = new ConcurrentLinkedQueue<>();

    private ScriptedKafka(boolean hasKraft) throws IOException {
        this.hasKraft = hasKraft;
        for (Broker broker : brokers) {
            ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            ports.add(port);
            Thread.ofVirtual().start(() -> accept(port, broker));
        }
    }

    static ScriptedKafka withKraft() throws IOException {
        return new ScriptedKafka(true);
    }

    public static ScriptedKafka withZooKeeper() throws IOException {
        return new ScriptedKafka(false);
    }

    public List<Broker> brokers() {
        return brokers;
    }

    public List<HostPort> addresses() {
        return ports.stream()
                .map(port -> new HostPort("127.0.0.1", port.getLocalPort()))
                .toList();
    }

    /** Ends the connections, as a restart does. */
    void disconnect() throws IOException {
        for (Socket client = clients.poll(); client != null; client = clients.poll()) {
            client.close();
        }
    }

    private void accept(ServerSocket port, Broker broker) {
        try {
            while (true) {
                Socket client = port.accept();
                clients.add(client);
                Thread.ofVirtual().start(() -> serve(client, broker));
            }
        } catch (IOException _) {
            // the test has closed the port
        }
    }

    private void serve(Socket client, Broker broker) {
        try (client) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            while (true) {
                RequestHeader request = RequestHeader.parse(ByteBuffer.wrap(in.readNBytes(in.readInt())));
                ResponseHeader header = request.toResponseHeader();
                ByteBuffer body = RequestUtils.serialize(
                        header.data(), header.headerVersion(), answer(request.apiKey(), broker), request.apiVersion());
                client.getOutputStream()
                        .write(ByteBuffer.allocate(Integer.BYTES + body.remaining())
                                .putInt(body.remaining())
                                .put(body)
                                .array());
            }
        } catch (IOException _) {
            // the link has closed the connection
        }
    }

    private ApiMessage answer(ApiKeys key, Broker broker) {
        return switch (key) {
            case API_VERSIONS -> versions(broker);
            case METADATA -> metadata(broker);
            case DESCRIBE_ACLS -> acls(broker);
            case DESCRIBE_QUORUM -> quorum();
            case OFFSET_FETCH -> new OffsetFetchResponseData();
            case LIST_GROUPS ->
                new ListGroupsResponseData()
                        .setGroups(broker.groups.stream()
                                .map(name -> new ListGroupsResponseData.ListedGroup()
                                        .setGroupId(name)
                                        .setProtocolType(name))
                                .toList());
            default -> throw new AssertionError("not scripted: " + key);
        };
    }

    private ApiVersionsResponseData versions(Broker broker) {
        ApiVersionsResponseData answer = new ApiVersionsResponseData();
        List<ApiKeys> served = new ArrayList<>(List.of(
                ApiKeys.API_VERSIONS,
                ApiKeys.METADATA,
                ApiKeys.DESCRIBE_ACLS,
                ApiKeys.LIST_GROUPS,
                ApiKeys.OFFSET_FETCH));
        if (hasKraft) {
            served.add(ApiKeys.DESCRIBE_QUORUM);
            answer.supportedFeatures()
                    .add(new ApiVersionsResponseData.SupportedFeatureKey()
                            .setName("metadata.version")
                            .setMaxVersion(metadataVersion));
            answer.setFinalizedFeaturesEpoch(broker.metadataOffset.getAsLong())
                    .finalizedFeatures()
                    .add(new ApiVersionsResponseData.FinalizedFeatureKey().setName("metadata.version"));
        }
        if (gokafkaLevel > 0) {
            answer.finalizedFeatures()
                    .add(new ApiVersionsResponseData.FinalizedFeatureKey()
                            .setName("gokafka.level")
                            .setMaxVersionLevel(gokafkaLevel));
        }
        served.forEach(key -> answer.apiKeys()
                .add(new ApiVersionsResponseData.ApiVersion().setApiKey(key.id).setMaxVersion(key.latestVersion())));
        return answer;
    }

    private MetadataResponseData metadata(Broker broker) {
        MetadataResponseData answer = new MetadataResponseData().setClusterId(broker.clusterId);
        for (HostPort address : addresses().subList(0, broker.knownBrokers)) {
            answer.brokers()
                    .add(new MetadataResponseData.MetadataResponseBroker()
                            .setNodeId(answer.brokers().size())
                            .setHost(address.host())
                            .setPort(address.port()));
        }
        broker.topics.forEach(name -> answer.topics()
                .add(new MetadataResponseData.MetadataResponseTopic()
                        .setName(name)
                        .setPartitions(List.of(new MetadataResponseData.MetadataResponsePartition()))));
        return answer;
    }

    private static DescribeAclsResponseData acls(Broker broker) {
        var topic = new DescribeAclsResponseData.DescribeAclsResource()
                .setResourceType(ResourceType.TOPIC.code())
                .setResourceName("scripted")
                .setPatternType(PatternType.LITERAL.code());
        broker.allowed.forEach(user -> topic.acls().add(acl(user, AclPermissionType.ALLOW)));
        broker.denied.forEach(user -> topic.acls().add(acl(user, AclPermissionType.DENY)));
        return new DescribeAclsResponseData().setResources(List.of(topic));
    }

    private static DescribeAclsResponseData.AclDescription acl(String user, AclPermissionType permission) {
        return new DescribeAclsResponseData.AclDescription()
                .setPrincipal("User:" + user)
                .setHost("*")
                .setOperation(AclOperation.READ.code())
                .setPermissionType(permission.code());
    }

    private DescribeQuorumResponseData quorum() {
        return refusesQuorum
                ? new DescribeQuorumResponseData().setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code())
                : new DescribeQuorumResponseData()
                        .setTopics(List.of(new DescribeQuorumResponseData.TopicData()
                                .setPartitions(List.of(new DescribeQuorumResponseData.PartitionData()
                                        .setHighWatermark(highWatermark)
                                        .setObservers(List.of(new DescribeQuorumResponseData.ReplicaState()
                                                .setLogEndOffset(fetched)))))));
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket port : ports) {
            port.close();
        }
        disconnect();
    }
}
