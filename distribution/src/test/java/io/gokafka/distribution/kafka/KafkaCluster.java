package io.gokafka.distribution.kafka;

import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.Timing;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * The cluster that a test class gets as the parameter {@link Kafka}: one for all classes, started for the first that asks
 * and stopped behind the last.
 */
@NullMarked
final class KafkaCluster implements ParameterResolver {
    /** Brokers with the settings that these tests need: what takes long by default is short, and there is a second listener. */
    static final String[] SETTINGS = {
        "group-session-timeout=6s",
        "group-heartbeat-interval=1s",
        "group-share-heartbeat-interval=500ms",
        "retention-check-interval=1s",
        "kafka-listeners=outside://127.0.0.1:0",
        "console=write"
    };

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Kafka.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        String outside = System.getProperty("gokafka.it.bootstrap", "");
        return outside.isEmpty()
                ? Kafka.of(SharedCluster.of(context, Timing.RELAXED).brokers())
                : new Kafka(outside, Optional.empty());
    }

    /** The Kafka addresses of a cluster's brokers. */
    static String bootstrap(TestCluster cluster) {
        return cluster.nodes().stream().map(BrokerNode::kafka).collect(Collectors.joining(","));
    }
}
