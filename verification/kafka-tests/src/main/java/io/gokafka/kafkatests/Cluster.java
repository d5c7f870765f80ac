package io.gokafka.kafkatests;

import io.gokafka.api.HostPort;
import io.gokafka.test.GokafkaBroker;
import io.gokafka.test.GokafkaBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import kafka.server.KafkaConfig;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.server.IntegrationTestUtils;
import org.apache.kafka.test.TestUtils;
import org.jspecify.annotations.Nullable;

/**
 * The gokafka cluster of the running test. The tests start their brokers one by one, so the cluster starts when it is first used. Brokers are
 * counted from 0 here. Safe for use by several threads.
 */
final class Cluster {
    private static volatile Cluster ofTest = new Cluster("");

    private final String test;
    private final TreeMap<Integer, KafkaConfig> configs = new TreeMap<>();
    private final Map<String, Object> ofController = new HashMap<>();
    private final Set<Integer> running = new ConcurrentSkipListSet<>();
    private final Listeners listeners = new Listeners();
    private @Nullable GokafkaBroker brokers;
    private @Nullable Admin admin;
    private boolean isClosed;

    private Cluster(String test) {
        this.test = test;
    }

    static Cluster ofTest() {
        return ofTest;
    }

    static void beginTest(String test) {
        ofTest.close();
        ofTest = new Cluster(test);
    }

    synchronized void configureController(KafkaConfig config) {
        ofController.putAll(config.originals());
    }

    synchronized void start(KafkaConfig config) {
        configs.put(config.nodeId(), config);
        if (running.add(config.nodeId()) && brokers != null) {
            brokers.restart(number(config.nodeId()));
        }
    }

    synchronized void stop(int id) {
        if (!isClosed && isRunning(id)) {
            brokers().kill(number(id));
        }
        running.remove(id);
    }

    boolean isRunning(int id) {
        return running.contains(id);
    }

    synchronized boolean hasAuthorizer() {
        return Listeners.hasAuthorizer(configs.firstEntry().getValue());
    }

    synchronized int port(int id, ListenerName listener) {
        var _ = brokers();
        return listeners.port(id, listener);
    }

    private synchronized int number(int id) {
        return configs.headMap(id).size() + 1;
    }

    private int port(int id) {
        return HostPort.parse(brokers().address(number(id))).port();
    }

    private synchronized GokafkaBroker brokers() {
        if (brokers != null) {
            return brokers;
        }
        GokafkaBuilder builder = GokafkaBroker.builder()
                .brokers(configs.size())
                .setting("storage", System.getProperty("broker.storage", ""))
                .setting("plugin-dirs", System.getProperty("broker.plugins", ""));
        configs.forEach((id, config) -> {
            new KafkaSettings(config, ofController)
                    .inFile(test)
                    .forEach((key, value) -> builder.setting(number(id), key, value));
            listeners
                    .open(config, test.contains("Scram"))
                    .forEach((key, value) -> builder.setting(number(id), key, value));
        });
        if (configs.firstEntry().getValue().getBoolean("remote.log.storage.system.enable")) {
            builder.setting("object-store", newObjectStore());
        }
        GokafkaBroker started = builder.start();
        brokers = started;
        List<AlterConfigOp> defaults = new KafkaSettings(configs.firstEntry().getValue(), ofController).ofCluster();
        if (!defaults.isEmpty()) {
            admin().incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), defaults))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }

        return started;
    }

    private static String newObjectStore() {
        try {
            return Files.createTempDirectory("objects").toUri().toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Has all rights. */
    synchronized Admin admin() {
        Map<String, Object> properties = Map.of(
                "bootstrap.servers",
                configs.keySet().stream()
                        .map(id -> "localhost:" + port(id, Listeners.OF_ADAPTER))
                        .toList());
        if (admin == null) {
            admin = Admin.create(properties);
        }
        return admin;
    }

    MetadataResponseData metadata() {
        return metadata(running.iterator().next());
    }

    private MetadataResponseData metadata(int id) {
        try {
            return IntegrationTestUtils.<MetadataResponse>connectAndReceive(
                            MetadataRequest.Builder.allTopics().build(),
                            port(isRunning(id) ? id : running.iterator().next()))
                    .data();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Optional<MetadataResponseTopic> topic(int id, String name) {
        return Optional.ofNullable(metadata(id).topics().find(name));
    }

    Optional<MetadataResponsePartition> partition(int id, String topic, int number) {
        return topic(id, topic)
                .flatMap(found -> found.partitions().stream()
                        .filter(each -> each.partitionIndex() == number)
                        .findFirst());
    }

    void awaitSameMetadata() throws InterruptedException {
        TestUtils.waitForCondition(
                () -> running.stream()
                                .map(id -> metadata(id).topics().toString())
                                .distinct()
                                .count()
                        <= 1,
                "the brokers have different metadata");
    }

    void awaitDeletion(String topic) throws InterruptedException {
        TestUtils.waitForCondition(
                () -> running.stream().allMatch(id -> topic(id, topic).isEmpty()), topic + " is still there");
    }

    /** gokafka creates an internal topic at the topic's first use. */
    void createOffsetsTopic() throws InterruptedException, ExecutionException {
        admin().listConsumerGroupOffsets("first-use").all().get();
        awaitSameMetadata();
    }

    void createTransactionTopic() throws InterruptedException {
        admin().describeTransactions(List.of("first-use"))
                .all()
                .toCompletionStage()
                .exceptionally(_ -> Map.of())
                .toCompletableFuture()
                .join();
        awaitSameMetadata();
    }

    synchronized String log() {
        return brokers == null ? "" : brokers.log();
    }

    synchronized void close() {
        isClosed = true;
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
        listeners.close();
        if (brokers != null) {
            brokers.close();
        }
    }
}
