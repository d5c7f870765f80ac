package io.gokafka.transport.grpc.server;

import io.gokafka.api.HostPort;
import java.util.Optional;

/**
 * An address that clients connect to. They are given the other brokers' listeners of the same name.
 *
 * @param name in lowercase; empty for the {@code grpc-addr} listener
 * @param address the bind address
 * @param advertised the address given to clients, if it differs
 */
public record Listener(Optional<String> name, HostPort address, Optional<HostPort> advertised) {
    /** The endpoint name of {@code grpc-addr} in a broker's metadata. */
    static final String FIRST_ENDPOINT = "grpc";

    /** The listener's endpoint name in a broker's metadata. */
    String endpoint() {
        return name.map(own -> FIRST_ENDPOINT + "." + own).orElse(FIRST_ENDPOINT);
    }

    /** The advertised address, given the bound port. */
    HostPort advertisedAt(int boundPort) {
        HostPort told = advertised.orElse(address);
        return told.port() == 0 ? new HostPort(told.host(), boundPort) : told;
    }

    /** The setting for the address, for use in messages. */
    String setting() {
        return name.isEmpty() ? "grpc-addr" : "grpc-listeners";
    }

    /** The setting for the advertised address, for use in messages. */
    String advertisedSetting() {
        return name.isEmpty() ? "grpc-advertised-addr" : "grpc-advertised-listeners";
    }

    /** The address as written in the setting, for use in messages. */
    String written() {
        return name.map(own -> own + "://").orElse("") + address;
    }
}
