package io.gokafka.distribution.kafka;

import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.Timing;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * One cluster with production timers for the tests that only kill brokers and leave their data alone. A test gets it as a {@link TestCluster}
 * parameter, with all three brokers in sync, and does not close it. Such tests must not run concurrently.
 */
@NullMarked
public final class FailureCluster implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        TestCluster cluster = SharedCluster.of(context, Timing.PRODUCTION).brokers();
        try {
            for (BrokerNode node : cluster.nodes()) {
                if (!node.isRunning()) {
                    node.start();
                }
            }
        } catch (IOException e) {
            throw new AssertionError("a broker does not start again", e);
        }
        cluster.nodes().forEach(cluster::awaitReady);
        cluster.nodes().forEach(cluster::awaitInSync);
        return cluster;
    }
}
