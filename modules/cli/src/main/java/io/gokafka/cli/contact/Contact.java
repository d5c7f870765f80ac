package io.gokafka.cli.contact;

import io.gokafka.api.HostPort;
import java.util.List;

/**
 * The result of a {@link Search}.
 *
 * @param addresses the client's bootstrap servers, one of which has responded
 * @param needsTls whether that broker requires TLS
 */
public record Contact(List<HostPort> addresses, boolean needsTls) {
    public Contact {
        addresses = List.copyOf(addresses);
    }
}
