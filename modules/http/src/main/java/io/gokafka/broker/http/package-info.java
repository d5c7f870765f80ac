/**
 * The HTTP port: Jetty behind {@code HttpServer} and {@code HttpHandler}, plus authentication, JSON, health probes and {@code /cluster}.
 */
@NullMarked
package io.gokafka.broker.http;

import org.jspecify.annotations.NullMarked;
