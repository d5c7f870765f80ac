package io.gokafka.transport.kafka.server;

import io.gokafka.api.HostPort;
import java.util.Optional;

/**
 * An address at which Kafka clients connect. A client is told of the other brokers at their listeners of the same name.
 *
 * @param name in lower case; empty for the listener of {@code kafka-addr}
 * @param address where to listen
 * @param isChosen whether the configuration names the address
 * @param advertised what clients are told, if it differs
 */
public record Listener(Optional<String> name, HostPort address, boolean isChosen, Optional<HostPort> advertised) {
    /** Its name in a broker's description. */
    String endpoint() {
        return name.map(own -> ServerSettings.NAME + "." + own).orElse(ServerSettings.NAME);
    }

    /** The setting that has its address, for messages. */
    String setting() {
        return name.isEmpty() ? "kafka-addr" : NamedListeners.ADDRESSES.name();
    }

    /** The setting that has its advertised address, for messages. */
    String advertisedSetting() {
        return name.isEmpty() ? "kafka-advertised-addr" : NamedListeners.ADVERTISED.name();
    }

    /** Its address as the setting has it, for messages. */
    String written() {
        return name.map(own -> own + "://").orElse("") + address;
    }
}
