package io.gokafka.broker.lifecycle;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.transport.Transport;
import io.gokafka.broker.http.HttpPort;
import java.util.List;
import java.util.Objects;

/** Keeps a feature's port from offering records to anonymous clients that the Kafka listeners would turn away. */
final class AnonymousAccess {
    private AnonymousAccess() {}

    /**
     * The broker's security, made mandatory if no Kafka listener admits the port's anonymous clients.
     *
     * @throws ConfigException if it would have to be mandatory, but is off
     */
    static Security securityOf(HttpPort port, Security security, List<Transport> transports) {
        List<Transport> kafka = transports.stream()
                .filter(transport -> !transport.kafkaProtocols().isEmpty())
                .toList();
        List<HostPort> shared = transports.stream()
                .filter(transport -> !kafka.contains(transport))
                .flatMap(transport -> transport.plainAddresses().stream())
                .toList();
        boolean isAsOpen = kafka.stream()
                .flatMap(transport -> transport.anonymousKafkaAddresses(shared).stream())
                .anyMatch(listener -> covers(listener, port.address()));
        if (!port.servesRecords() || kafka.isEmpty() || isAsOpen) {
            return security;
        }
        if (security.tls().isEmpty()) {
            throw new ConfigException(port.name() + "-addr " + port.address()
                    + " would serve records without authentication to machines that cannot reach a Kafka listener; use"
                    + " the host of grpc-addr or kafka-addr, or enable security with 'gokafka secure init'");
        }
        return new Security(
                SecurityMode.REQUIRED,
                security.tls(),
                security.logins(),
                security.rights(),
                security.quotas(),
                security.connections());
    }

    /** Whether everyone who can reach the port can also reach the listener. */
    private static boolean covers(HostPort listener, HostPort port) {
        return listener.isWildcard()
                || port.isLoopback()
                || Objects.equals(
                        listener.toSocketAddress().getAddress(),
                        port.toSocketAddress().getAddress());
    }
}
