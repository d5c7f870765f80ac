/**
 * The Java client, with a producer, consumers and administrative operations, for applications and the command line.
 *
 * <p>It reaches the network through a {@link io.gokafka.api.transport.ClientTransportProvider}, which is passed in or found as a service,
 * so it depends on no particular transport. @uses io.gokafka.api.transport.ClientTransportProvider if no provider is passed in
 */
module io.gokafka.client {
    requires transitive io.gokafka.api;
    requires io.gokafka.common;
    requires com.google.gson;
    requires static org.jspecify;

    exports io.gokafka.client;

    uses io.gokafka.api.transport.ClientTransportProvider;
}
