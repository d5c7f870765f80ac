package io.gokafka.cli.command.shared;

import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.cli.contact.Contact;
import io.gokafka.cli.contact.Search;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.GokafkaClient;

/** Opens clients; tests bring one that needs no network. */
@FunctionalInterface
public interface Connector {
    /** A client, which the caller closes. */
    GokafkaClient connect(ClientConfig config);

    /**
     * Returns when a broker answers at one of the addresses; by default, that is left to the client to find out.
     *
     * @throws io.gokafka.cli.error.CliException when there is none
     */
    default Contact awaitBroker(Search search) throws InterruptedException {
        return new Contact(search.addresses(), false);
    }

    /** The formats by which schemas are read; by default, those on the class path. */
    default SchemaFormats schemaFormats() {
        return SchemaFormats.onClassPath();
    }
}
