package io.gokafka.cli.command.shared;

import io.gokafka.api.config.Settings;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.broker.config.Installation;
import io.gokafka.broker.plugin.Plugins;
import io.gokafka.cli.contact.Contact;
import io.gokafka.cli.contact.FirstContact;
import io.gokafka.cli.contact.Search;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.GokafkaClient;

/** Opens clients that speak gRPC, by the plugin of that name; it is looked for only when a command connects. */
public final class PluginConnector implements Connector {
    private static final String TRANSPORT = "grpc";

    @Override
    public GokafkaClient connect(ClientConfig config) {
        return GokafkaClient.connect(config, plugins().clientTransport(TRANSPORT));
    }

    @Override
    public SchemaFormats schemaFormats() {
        return plugins().schemaFormats();
    }

    private static Plugins plugins() {
        return Plugins.discover(Installation.current().pluginFolders(Settings.defaults()));
    }

    @Override
    public Contact awaitBroker(Search search) throws InterruptedException {
        return new FirstContact(search).await();
    }
}
