package io.gokafka.broker.http;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.request.Requests;
import java.util.function.BiFunction;

/**
 * A feature's own HTTP port. The kernel opens it along with the other listeners, using the TLS settings of {@code http-addr}.
 *
 * @param name the port's name among the broker's endpoints
 * @param address the bind address; port 0 picks a free port
 * @param handler creates the routes. Their requests are subject to ACLs and quotas, and are rejected until the broker is ready
 * @param servesRecords whether clients can read and write records here. The port then requires a login unless a Kafka listener at the same
 *     address needs none
 */
public record HttpPort(
        String name, HostPort address, BiFunction<Requests, Security, HttpHandler> handler, boolean servesRecords) {
    /** A port that serves no records. */
    public HttpPort(String name, HostPort address, BiFunction<Requests, Security, HttpHandler> handler) {
        this(name, address, handler, false);
    }
}
