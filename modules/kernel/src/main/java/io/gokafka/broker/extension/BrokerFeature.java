package io.gokafka.broker.extension;

import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.request.Requests;
import io.gokafka.api.stability.Unstable;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.http.HttpPort;
import io.gokafka.broker.security.access.FeatureRules;
import java.util.List;

/**
 * An optional part of the broker, such as consumer groups. Features are discovered by {@link java.util.ServiceLoader}, and the kernel knows
 * none of them by name. A plugin directory can also provide one. This contract may change in any version.
 *
 * <p>Lifecycle: a feature holds no per-broker state; that belongs to the {@link Instance} returned by {@link #create}. Threading: all
 * methods are called on the broker's startup thread. Failure: an exception aborts startup, and the kernel closes whatever it has opened.
 */
@Unstable
public interface BrokerFeature {
    /** The lowercase name shown in {@code gokafka plugins list} and in the log. Defaults to the last segment of the package name. */
    default String name() {
        String name = getClass().getPackageName();
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /**
     * Features are installed in ascending order, and one that provides a service comes before those that use it. Built-in features have
     * numbers below the default, except for the one that reports on all the others.
     */
    default int order() {
        return 1000;
    }

    /** The feature's settings. A broker without the feature rejects them as unknown. */
    default List<ConfigKey<?>> settings() {
        return List.of();
    }

    /**
     * Declares the permissions that each of the feature's requests requires. A broker with security or an audit log enabled rejects any
     * request that has no such rule.
     */
    default void addRules(FeatureRules rules) {}

    /**
     * Declares which of the feature's state carries over to another cluster and which stays behind. There is no default, so that no feature
     * is overlooked in a migration or failover.
     */
    FeatureState state();

    /**
     * Creates the feature for one broker, before the broker listens or joins a cluster. Opens nothing and starts no threads.
     *
     * @param topics the cluster's topics; empty until the metadata is open
     * @throws ConfigException if the settings are unusable
     */
    Instance create(Settings settings, TopicDirectory topics);

    /**
     * A feature on one broker. The {@code watch} methods let it instrument the kernel; each returns its argument or a wrapper around it.
     */
    @FunctionalInterface
    interface Instance {
        /** Registers the feature's components. Called once, before any partition is opened or any request is served. Starts no threads. */
        void install(FeatureContext context);

        /** The feature's own HTTP ports. Called once, before {@link #install}. */
        default List<HttpPort> ports() {
            return List.of();
        }

        /** Observes every request that the transports receive. A wrapper is on the path of every record. */
        default Requests watch(Requests requests) {
            return requests;
        }

        /** Observes the kernel's calls to consensus. */
        default Consensus watch(Consensus consensus) {
            return consensus;
        }

        /** Observes the connections and authentications of one transport. */
        default Security watch(String transport, Security security) {
            return security;
        }
    }
}
