package io.gokafka.test;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/**
 * A broker, or a cluster of brokers, for a test. The brokers listen on free ports of 127.0.0.1, and keep their files in a temporary folder.
 *
 * <pre>{@code
 * try (GokafkaBroker broker = GokafkaBroker.start();
 *         var producer = new KafkaProducer<>(broker.clientProperties(), new StringSerializer(), new StringSerializer())) {
 *     producer.send(new ProducerRecord<>("orders", "first")).get();
 * }
 * }</pre>
 *
 * <p><b>JUnit.</b> With JUnit 5 or 6 on the class path, each instance is an extension for {@code @RegisterExtension}. The extension prints the
 * brokers' log when a test fails. It closes the brokers of a static field after the field's class, and the brokers of an instance field after
 * the test. Brokers that a base class shares run until the JVM ends.
 *
 * <p><b>Numbers.</b> Brokers are numbered from 1. A broker's number is its node id for Kafka's clients.
 *
 * <p><b>Errors.</b> A wrong argument or setting is an {@link IllegalArgumentException}. Any other failure is an {@link IllegalStateException},
 * also a call after {@link #close}. A method waits at most 60 s for each effect, and is not ended by an interrupt.
 *
 * <p><b>Threading.</b> Safe for use by several threads. Calls for one cluster take turns; several clusters can run side by side.
 */
public sealed class GokafkaBroker implements AutoCloseable permits JUnitBroker {
    private final Plan plan;
    private volatile Cluster cluster;

    GokafkaBroker(Plan plan) {
        this.plan = plan;
        this.cluster = Cluster.start(plan);
    }

    /** Starts one broker, and returns when the broker serves requests. */
    public static GokafkaBroker start() {
        return builder().start();
    }

    /**
     * Starts a cluster, and returns when all brokers serve requests. A topic has three replicas, or one on each broker of a smaller cluster.
     *
     * @param brokers 1 to 16
     */
    public static GokafkaBroker cluster(int brokers) {
        return builder().brokers(brokers).start();
    }

    /** For brokers with settings or topics of their own. */
    public static GokafkaBuilder builder() {
        return new GokafkaBuilder();
    }

    /** The {@code bootstrap.servers} of Kafka's clients: all brokers, separated by commas. A restart does not change the addresses. */
    public String bootstrapServers() {
        return String.join(",", cluster.kafkaAddresses());
    }

    /** The address of one broker for Kafka's clients, as {@code host:port}. */
    public String address(int broker) {
        return cluster.kafkaAddresses().get(checked(broker) - 1);
    }

    /** New properties with {@code bootstrap.servers}, for a producer, an admin client or Kafka Streams. The caller may change them. */
    public Properties clientProperties() {
        Properties properties = new Properties();
        properties.setProperty("bootstrap.servers", bootstrapServers());
        return properties;
    }

    /** As {@link #clientProperties}, with {@code group.id}, and with {@code auto.offset.reset=earliest}: a new group reads from the start. */
    public Properties consumerProperties(String group) {
        Properties properties = clientProperties();
        properties.setProperty("group.id", Objects.requireNonNull(group, "group"));
        properties.setProperty("auto.offset.reset", "earliest");
        return properties;
    }

    /** The addresses for gokafka's own client and commands, separated by commas. A single broker opens that port only for this call. */
    public String grpcServers() {
        return String.join(",", cluster.call("grpc"));
    }

    /** The {@code schema.registry.url} of Kafka's serialisers: all brokers, separated by commas. A restart does not change the URLs. */
    public String schemaRegistryUrl() {
        return String.join(",", cluster.call("registry"));
    }

    /**
     * The link to a broker's web console, with the token for viewing records in its query. Use {@link URI#resolve(String)} for the other
     * paths on that port, such as {@code /metrics} and {@code /health/ready}.
     */
    public URI console(int broker) {
        return URI.create(cluster.consoles().get(checked(broker) - 1));
    }

    /** Creates a topic of 1 or more partitions, and returns when each partition has a leader. It is an error if the topic exists. */
    public void createTopic(String name, int partitions) {
        createTopic(name, partitions, Map.of());
    }

    /** The same with Kafka's topic settings, such as {@code cleanup.policy}. */
    public void createTopic(String name, int partitions, Map<String, String> configs) {
        cluster.createTopic(new Plan.Topic(name, partitions, configs));
    }

    /** The number of the broker that leads a partition. Waits for an election; fails when most replicas are killed or cut off. */
    public int leader(String topic, int partition) {
        return Integer.parseInt(
                cluster.call("leader", topic, Integer.toString(partition)).get(0));
    }

    /** Kills the leader of partition 0; see {@link #killLeader(String, int)}. */
    public int killLeader(String topic) {
        return killLeader(topic, 0);
    }

    /**
     * Kills the broker that leads a partition. Returns when the partition has a new leader, or at once when too few replicas are left.
     *
     * @return the number of the killed broker, for {@link #restart}
     */
    public int killLeader(String topic, int partition) {
        return Integer.parseInt(
                cluster.call("kill-leader", topic, Integer.toString(partition)).get(0));
    }

    /**
     * Breaks all connections of a broker and stops the broker, which hands no leadership over. The broker's files stay whole. Returns when the
     * other brokers have noticed. Does nothing to a broker that is killed already.
     */
    public void kill(int broker) {
        cluster.call("kill", Integer.toString(checked(broker)));
    }

    /**
     * Starts a broker again, with its data and its addresses. A broker that runs is killed first, and a cut of that broker ends. Returns when the
     * broker serves requests. While most brokers are killed or cut off, no broker can start to serve, and the method does not wait.
     */
    public void restart(int broker) {
        cluster.call("restart", Integer.toString(checked(broker)));
    }

    /**
     * Cuts the network between a broker and all other brokers, until {@link #heal}. Clients still reach the broker. Returns when the other
     * brokers have noticed. Needs a cluster whose brokers connect without TLS.
     */
    public void cutOff(int broker) {
        cluster.call("cut-off", Integer.toString(checked(broker)));
    }

    /** Ends all cuts, and returns when the brokers see each other again. Killed brokers stay killed. */
    public void heal() {
        cluster.call("heal");
    }

    /** The last million characters of the brokers' log, with a line for each action of the test. Also works after {@link #close}. */
    public String log() {
        return String.join("\n", logEntries());
    }

    /** Stops the brokers, frees their ports and deletes their files. Further calls do nothing. */
    @Override
    public void close() {
        cluster.close();
    }

    @Override
    public String toString() {
        return "GokafkaBroker[" + bootstrapServers() + "]";
    }

    List<String> logEntries() {
        return cluster.log();
    }

    /** Replaces the closed brokers by new and empty ones. */
    void startAnew() {
        cluster = Cluster.start(plan);
    }

    private int checked(int broker) {
        return Plan.checkNumber(broker, plan.brokers());
    }
}
