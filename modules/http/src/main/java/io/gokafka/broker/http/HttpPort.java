package io.gokafka.broker.http;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.request.Requests;
import java.util.function.BiFunction;

/**
 * A feature's own HTTP port. The kernel opens it along with the other listeners, using the TLS settings and limits of {@code http-addr}.
 *
 * @param name the port's name among the broker's endpoints
 * @param address the bind address; port 0 picks a free port
 * @param handler creates the routes. Their requests are subject to ACLs and quotas, and are rejected until the broker is ready
 */
public record HttpPort(String name, HostPort address, BiFunction<Requests, Security, HttpHandler> handler) {}
