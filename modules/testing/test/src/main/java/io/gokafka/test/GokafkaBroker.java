package io.gokafka.test;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/**
 * A broker, or a cluster of brokers, for a test. The brokers listen on free ports of 127.0.0.1 and keep their files in a temporary
 * directory.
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
 * <p><b>Numbers.</b> Brokers are numbered from 1. A broker's number is its node ID for Kafka clients.
 *
 * <p><b>Errors.</b> An invalid argument or setting throws {@link IllegalArgumentException}. Any other failure, including a call after
 * {@link #close}, throws {@link IllegalStateException}. Methods wait at most 60 s for each effect, and ignore interrupts.
 *
 * <p><b>Threading.</b> Thread-safe. Calls for one cluster run one at a time, and several clusters can run concurrently.
 */
public sealed class GokafkaBroker implements AutoCloseable permits JUnitBroker {
    private final Plan plan;
    private volatile Cluster cluster;

    GokafkaBroker(Plan plan) {
        this.plan = plan;
        this.cluster = Cluster.start(plan);
    }

    /** Starts one broker, and returns once it is serving requests. */
    public static GokafkaBroker start() {
        return builder().start();
    }

    /**
     * Starts a cluster, and returns once all brokers are serving requests. Topics get three replicas, or one per broker in a smaller
     * cluster.
     *
     * @param brokers 1 to 16
     */
    public static GokafkaBroker cluster(int brokers) {
        return builder().brokers(brokers).start();
    }

    /** A builder for brokers with custom settings or topics. */
    public static GokafkaBuilder builder() {
        return new GokafkaBuilder();
    }

    /** The {@code bootstrap.servers} for Kafka clients, a comma-separated list of all brokers. The addresses survive restarts. */
    public String bootstrapServers() {
        return String.join(",", cluster.kafkaAddresses());
    }

    /** The address of one broker for Kafka clients, as {@code host:port}. */
    public String address(int broker) {
        return cluster.kafkaAddresses().get(checked(broker) - 1);
    }

    /** New properties with {@code bootstrap.servers}, for a producer, an admin client or Kafka Streams. The caller may change them. */
    public Properties clientProperties() {
        Properties properties = new Properties();
        properties.setProperty("bootstrap.servers", bootstrapServers());
        return properties;
    }

    /**
     * Like {@link #clientProperties}, plus {@code group.id} and {@code auto.offset.reset=earliest}, so that a new group reads from the
     * start.
     */
    public Properties consumerProperties(String group) {
        Properties properties = clientProperties();
        properties.setProperty("group.id", Objects.requireNonNull(group, "group"));
        properties.setProperty("auto.offset.reset", "earliest");
        return properties;
    }

    /** The comma-separated addresses for gokafka's own client and commands. A single broker opens that port only when this is called. */
    public String grpcServers() {
        return String.join(",", cluster.call("grpc"));
    }

    /** The {@code schema.registry.url} for Kafka serializers, a comma-separated list of all brokers. The URLs survive restarts. */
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

    /** Creates a topic with 1 or more partitions, and returns once each has a leader. Fails if the topic already exists. */
    public void createTopic(String name, int partitions) {
        createTopic(name, partitions, Map.of());
    }

    /** Creates a topic with Kafka topic settings, such as {@code cleanup.policy}. */
    public void createTopic(String name, int partitions, Map<String, String> configs) {
        cluster.createTopic(new Plan.Topic(name, partitions, configs));
    }

    /** The number of the broker that leads a partition. Waits for an election, and fails if a majority of replicas is killed or cut off. */
    public int leader(String topic, int partition) {
        return Integer.parseInt(
                cluster.call("leader", topic, Integer.toString(partition)).get(0));
    }

    /** Kills the leader of partition 0; see {@link #killLeader(String, int)}. */
    public int killLeader(String topic) {
        return killLeader(topic, 0);
    }

    /**
     * Kills the broker that leads a partition. Returns once the partition has a new leader, or immediately if too few replicas are left.
     *
     * @return the number of the killed broker, for {@link #restart}
     */
    public int killLeader(String topic, int partition) {
        return Integer.parseInt(
                cluster.call("kill-leader", topic, Integer.toString(partition)).get(0));
    }

    /**
     * Breaks all of a broker's connections and stops it without handing over leadership, leaving its files intact. Returns once the other
     * brokers have noticed. Does nothing if the broker was already killed.
     */
    public void kill(int broker) {
        cluster.call("kill", Integer.toString(checked(broker)));
    }

    /**
     * Restarts a broker with the same data and addresses, first killing it if it is running and reconnecting it if it is cut off. Returns
     * once it is serving requests. While a majority of brokers is killed or cut off, none can start serving, so this does not wait.
     */
    public void restart(int broker) {
        cluster.call("restart", Integer.toString(checked(broker)));
    }

    /**
     * Cuts the network between a broker and all other brokers, until {@link #heal}. Clients can still reach it. Returns once the other
     * brokers have noticed. Requires a cluster whose brokers connect without TLS.
     */
    public void cutOff(int broker) {
        cluster.call("cut-off", Integer.toString(checked(broker)));
    }

    /** Restores the network, and returns once the brokers can see each other again. Killed brokers stay down. */
    public void heal() {
        cluster.call("heal");
    }

    /** The last million characters of the brokers' log, with a line for each of the test's actions. Also works after {@link #close}. */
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

    /** Replaces the closed brokers with new, empty ones. */
    void startAnew() {
        cluster = Cluster.start(plan);
    }

    private int checked(int broker) {
        return Plan.checkNumber(broker, plan.brokers());
    }
}
