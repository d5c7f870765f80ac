package io.gokafka.simulation.kafka;

import io.gokafka.api.request.Requests;
import java.util.List;
import java.util.Optional;

/** A client's way to the brokers. */
public interface Dialer {
    /** The addresses at which a broker may run. */
    List<String> bootstrapHosts();

    /** Opens a connection; empty when nothing listens at the address. */
    Optional<Connection> connect(String host);

    /** The native API of a broker; empty when nothing listens at the address. */
    Optional<Requests> nativePort(String host);
}
