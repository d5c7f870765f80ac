package io.gokafka.launcher.local;

import io.gokafka.api.request.RequestException;
import io.gokafka.broker.Broker;
import io.gokafka.broker.config.KafkaTranslation;
import java.util.Map;
import java.util.TreeSet;

/** The extra steps of a broker that replaces Kafka's container image. */
public final class KafkaStandIn {

    /** Testcontainers and Quarkus wait for the first of Kafka's two log lines, and many scripts for the second. */
    private static final String READY =
            "for tools that watch Kafka's log: Transitioning from RECOVERY to RUNNING; Kafka Server started";

    private final System.Logger log = System.getLogger(KafkaStandIn.class.getName());
    private final KafkaTranslation translation;

    /** Takes the translated configuration. */
    public KafkaStandIn(KafkaTranslation translation) {
        this.translation = translation;
    }

    void logTranslation() {
        translation.summary().forEach(line -> log.log(System.Logger.Level.INFO, line));
        translation.warnings().forEach(line -> log.log(System.Logger.Level.WARNING, line));
    }

    /** Stores the cluster-wide settings, and returns the line that announces readiness. Closes the broker if a setting is rejected. */
    String finishStart(Broker broker) throws InterruptedException {
        Map<String, String> defaults = translation.clusterDefaults();
        try {
            if (!defaults.isEmpty()) {
                broker.setClusterDefaults(defaults);
            }
            return READY;
        } catch (RequestException e) {
            broker.close();
            throw new LaunchException("cannot apply the Kafka settings "
                    + String.join(", ", new TreeSet<>(defaults.keySet())) + ": " + e.getMessage());
        }
    }
}
