package io.gokafka.test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Describes the brokers of a test. A builder can start several clusters, which share nothing.
 *
 * <pre>{@code
 * GokafkaBroker broker = GokafkaBroker.builder()
 *         .brokers(3)
 *         .setting("auto-create-topics", "false")
 *         .topic("orders", 6)
 *         .start();
 * }</pre>
 *
 * <p><b>Threading.</b> Not thread-safe.
 */
public final class GokafkaBuilder {
    private static final int MAX_BROKERS = 16;

    private final List<Plan.Setting> settings = new ArrayList<>();
    private final List<Plan.Topic> topics = new ArrayList<>();
    private int brokers = 1;

    GokafkaBuilder() {}

    /** Sets the number of brokers, from 1 to 16. The default is 1. */
    public GokafkaBuilder brokers(int count) {
        if (count < 1 || count > MAX_BROKERS) {
            throw new IllegalArgumentException(
                    "a test cluster must have 1 to " + MAX_BROKERS + " brokers, not " + count);
        }
        brokers = count;
        return this;
    }

    /** Sets a gokafka setting for all brokers. {@link #start} rejects unknown keys and invalid values. */
    public GokafkaBuilder setting(String key, String value) {
        settings.add(new Plan.Setting(Plan.ALL_BROKERS, key, value));
        return this;
    }

    /** Sets a setting for one broker, numbered from 1, which overrides the value for all brokers. */
    public GokafkaBuilder setting(int broker, String key, String value) {
        settings.add(new Plan.Setting(Plan.checkNumber(broker, MAX_BROKERS), key, value));
        return this;
    }

    /** Adds a topic with 1 or more partitions, which {@link #start} creates. */
    public GokafkaBuilder topic(String name, int partitions) {
        return topic(name, partitions, Map.of());
    }

    /** Adds a topic with Kafka topic settings, such as {@code cleanup.policy}. */
    public GokafkaBuilder topic(String name, int partitions, Map<String, String> configs) {
        topics.add(new Plan.Topic(name, partitions, configs));
        return this;
    }

    /**
     * Starts the brokers, and returns once they are serving requests and the topics have leaders. After a failure, nothing is left running.
     *
     * @throws IllegalArgumentException if a setting or a topic is invalid
     * @throws IllegalStateException if the brokers cannot run here; the message says what to do
     */
    public GokafkaBroker start() {
        Plan plan = new Plan(brokers, settings, topics);
        return hasJUnit() ? JUnitBroker.start(plan) : new GokafkaBroker(plan);
    }

    private static boolean hasJUnit() {
        try {
            Class.forName("org.junit.jupiter.api.extension.Extension", false, GokafkaBuilder.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
