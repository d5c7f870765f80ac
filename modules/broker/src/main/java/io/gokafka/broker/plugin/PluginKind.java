package io.gokafka.broker.plugin;

import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.objects.ObjectStoreProvider;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.source.SourceProvider;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.api.transport.TransportProvider;
import io.gokafka.broker.extension.BrokerFeature;

/** What a plugin can be. */
public enum PluginKind {
    STORAGE("storage", "storage", StorageProvider.class),
    CONSENSUS("consensus", "consensus", ConsensusProvider.class),
    TRANSPORT("transport", "transport", TransportProvider.class),
    /** The client's end of a transport; it lives in the same folder as the server's end. */
    CLIENT_TRANSPORT("client transport", "transport", ClientTransportProvider.class),
    /** Reads another cluster for a link; it lives in the folder of the transport whose protocol it speaks. */
    SOURCE("source", "transport", SourceProvider.class),
    /** A schema language. */
    SCHEMA_FORMAT("schema format", "schema", SchemaFormat.class),
    /** Keeps backups. The plugin's name is the scheme of its URLs. */
    OBJECT_STORE("object store", "objects", ObjectStoreProvider.class),
    /** A feature that is no part of gokafka. A broker runs every installed feature. */
    FEATURE("feature", "feature", BrokerFeature.class);

    private final String title;
    private final String folderPrefix;
    private final Class<?> spi;

    PluginKind(String title, String folderPrefix, Class<?> spi) {
        this.title = title;
        this.folderPrefix = folderPrefix;
        this.spi = spi;
    }

    /** The folder in which a plugin of this name is looked up first. */
    String folderName(String pluginName) {
        return folderPrefix + "-" + pluginName;
    }

    Class<?> spi() {
        return spi;
    }

    /** What a provider of this kind calls itself. */
    String nameOf(Object provider) {
        return switch (this) {
            case STORAGE -> ((StorageProvider) provider).name();
            case CONSENSUS -> ((ConsensusProvider) provider).name();
            case TRANSPORT -> ((TransportProvider) provider).name();
            case CLIENT_TRANSPORT -> ((ClientTransportProvider) provider).name();
            case SOURCE -> ((SourceProvider) provider).name();
            case SCHEMA_FORMAT -> ((SchemaFormat) provider).name();
            case OBJECT_STORE -> ((ObjectStoreProvider) provider).name();
            case FEATURE -> ((BrokerFeature) provider).name();
        };
    }

    /** As people write it: {@code storage}, {@code client transport}. */
    @Override
    public String toString() {
        return title;
    }
}
