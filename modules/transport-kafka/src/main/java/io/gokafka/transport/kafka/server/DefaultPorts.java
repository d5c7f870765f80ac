package io.gokafka.transport.kafka.server;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.common.net.AutoAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Derives the Kafka listener's defaults from the broker's gRPC address. Has no side effects. */
final class DefaultPorts {
    /** The distance between the default ports, 9092 and 29092. */
    private static final int DISTANCE = 20_000;

    private static final int HIGHEST = 65_535;

    /** Copies of the keys declared by the broker and its gRPC transport. */
    private static final ConfigKey<HostPort> GRPC = ConfigKey.address("grpc-addr", "127.0.0.1:9092", "");

    private static final ConfigKey<String> GRPC_ADVERTISED = ConfigKey.text("grpc-advertised-addr", "", "");
    private static final ConfigKey<List<String>> JOIN = ConfigKey.list("join-addr", "", "");
    private static final ConfigKey<List<String>> TRANSPORTS = ConfigKey.list("transports", "grpc,kafka", "");

    private DefaultPorts() {}

    /**
     * The ports to try in order if {@code kafka-addr} is not set. The last is 0, for any free port. A joining broker leaves the default
     * port to the first broker on its machine, regardless of startup order. A standalone broker keeps the default port, because its clients
     * may rely on it.
     *
     * @param isAdvertised whether {@code kafka-advertised-addr} is set. That address may route to the default port, so the broker keeps it
     */
    static List<Integer> of(Settings settings, int usual, boolean isAdvertised) {
        int grpc = settings.get(GRPC).port();
        int following = grpc + DISTANCE <= HIGHEST ? grpc + DISTANCE : grpc - DISTANCE;
        boolean follows = grpc != 0 && !isNamed(settings, following);
        List<Integer> ports = new ArrayList<>();
        if (!follows || isAdvertised || settings.get(JOIN).isEmpty()) {
            ports.add(usual);
        }
        if (follows) {
            ports.add(following);
        }
        ports.add(0);
        return ports.stream().distinct().toList();
    }

    /** The address that gRPC clients connect to, if it can be determined from the settings. */
    static Optional<HostPort> grpcAddress(Settings settings) {
        HostPort listening = settings.get(GRPC);
        String advertised = settings.get(GRPC_ADVERTISED);
        HostPort told = switch (advertised) {
            case "" -> listening;
            case AutoAddress.SETTING -> new HostPort(AutoAddress.HOST, 0);
            default -> HostPort.parse(advertised);
        };
        return Optional.of(told.port() == 0 ? new HostPort(told.host(), listening.port()) : told)
                .filter(address ->
                        address.port() != 0 && settings.get(TRANSPORTS).contains("grpc"));
    }

    static boolean isGrpcAddressAuto(Settings settings) {
        return settings.get(GRPC_ADVERTISED).equals(AutoAddress.SETTING);
    }

    /** Whether any setting mentions the port, since another of this broker's listeners may be bound after the Kafka listener. */
    private static boolean isNamed(Settings settings, int port) {
        return settings.values().values().stream().anyMatch(value -> value.matches(".*:" + port + "\\b.*"));
    }
}
