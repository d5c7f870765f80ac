package io.gokafka.simulation.kafka;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/** A connection to the Kafka port of a broker. */
public interface Connection {
    /** Sends a request. The answer fails when the broker closes the connection, and never comes when the network loses a message. */
    CompletableFuture<ApiMessage> send(int version, ApiMessage request);

    /** Closes the connection. The broker notices that, unless the network loses the message. */
    void close();
}
