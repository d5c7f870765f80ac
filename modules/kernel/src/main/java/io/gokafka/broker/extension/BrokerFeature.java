package io.gokafka.broker.extension;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.request.Requests;
import io.gokafka.api.security.Security;
import io.gokafka.api.stability.Unstable;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.http.HttpPort;
import io.gokafka.broker.security.access.FeatureRules;
import java.util.List;

/**
 * A part of the broker that the kernel works without, such as consumer groups. {@link java.util.ServiceLoader} finds the features, and the kernel knows none by name.
 * A plugin folder can bring a feature too. This contract may change in any version.
 *
 * <p>Lifecycle: a feature has no state of a broker; {@link #create} makes the {@link Instance} that has it. Threading: the thread that starts the
 * broker calls all methods. Failure: an exception stops the start, and the kernel closes what it has opened.
 */
@Unstable
public interface BrokerFeature {
    /** The name in {@code gokafka plugins list} and in the log, in lower case. By default, the last part of the package's name. */
    default String name() {
        String name = getClass().getPackageName();
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /**
     * Features are installed in ascending order. A feature that provides a service comes before the features that use the service. The built-in
     * features have numbers below the default, except for the feature that reports on all others.
     */
    default int order() {
        return 1000;
    }

    /** The feature's settings. A broker without the feature refuses them as unknown. */
    default List<ConfigKey<?>> settings() {
        return List.of();
    }

    /** Adds the rights that each of the feature's requests needs. A broker with security or an audit log refuses a request without a rule. */
    default void addRules(FeatureRules rules) {}

    /**
     * What of the feature's state goes to another cluster, and what stays behind. There is no default, so that no feature is forgotten in a
     * move or a failover.
     */
    FeatureState state();

    /**
     * Makes the feature for one broker, before the broker listens or joins a cluster. Opens nothing and starts no thread.
     *
     * @param topics the cluster's topics; empty until the metadata is open
     * @throws ConfigException when the settings cannot be used
     */
    Instance create(Settings settings, TopicDirectory topics);

    /** A feature on one broker. The {@code watch} methods let it measure the kernel; each returns its argument, or a wrapper around it. */
    @FunctionalInterface
    interface Instance {
        /** Adds the feature's parts. Called once, before any partition is open and any request is served. Starts no thread. */
        void install(FeatureContext context);

        /** The feature's own HTTP ports. Called once, before {@link #install}. */
        default List<HttpPort> ports() {
            return List.of();
        }

        /** Sees all requests that the transports receive. A wrapper is on the path of every record. */
        default Requests watch(Requests requests) {
            return requests;
        }

        /** Sees what the kernel asks of consensus. */
        default Consensus watch(Consensus consensus) {
            return consensus;
        }

        /** Sees the connections and logins of one transport. */
        default Security watch(String transport, Security security) {
            return security;
        }
    }
}
