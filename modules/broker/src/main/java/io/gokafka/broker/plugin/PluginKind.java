package io.gokafka.broker.plugin;

import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.objects.ObjectStoreProvider;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.source.SourceProvider;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.api.transport.TransportProvider;
import io.gokafka.broker.extension.BrokerFeature;
import java.util.Map;

/** The kinds of plugins. */
public enum PluginKind {
    STORAGE("storage", "storage", StorageProvider.class),
    CONSENSUS("consensus", "consensus", ConsensusProvider.class),
    TRANSPORT("transport", "transport", TransportProvider.class),
    /** The client side of a transport, which lives in the same directory as the server side. */
    CLIENT_TRANSPORT("client transport", "transport", ClientTransportProvider.class),
    /** Reads from another cluster for a link. Lives in the directory of the transport whose protocol it speaks. */
    SOURCE("source", "transport", SourceProvider.class),
    /** A schema language. */
    SCHEMA_FORMAT("schema format", "schema", SchemaFormat.class),
    /** Stores backups. The plugin's name is its URL scheme. */
    OBJECT_STORE("object store", "objects", ObjectStoreProvider.class),
    /** A feature that is not part of gokafka. A broker runs every installed feature. */
    FEATURE("feature", "feature", BrokerFeature.class);

    private static final Map<String, String> SHIPPED_CONSENSUS =
            Map.of("jgroups-raft", "consensus-jgroups", "jgroups", "consensus-builtin");

    private final String title;
    private final String folderPrefix;
    private final Class<?> spi;

    PluginKind(String title, String folderPrefix, Class<?> spi) {
        this.title = title;
        this.folderPrefix = folderPrefix;
        this.spi = spi;
    }

    /** The conventional directory of a plugin with this name. */
    String folderName(String pluginName) {
        return folderPrefix + "-" + pluginName;
    }

    /**
     * Whether this directory is searched first for a plugin with this name. The directories of the two shipped consensus plugins differ from
     * their names, which are stored in data directories.
     */
    boolean isExpectedIn(String folder, String pluginName) {
        return folder.equals(folderName(pluginName))
                || (this == CONSENSUS && folder.equals(SHIPPED_CONSENSUS.get(pluginName)));
    }

    Class<?> spi() {
        return spi;
    }

    /** The name that a provider of this kind reports. */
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

    /** The human-readable name, such as {@code storage} or {@code client transport}. */
    @Override
    public String toString() {
        return title;
    }
}
