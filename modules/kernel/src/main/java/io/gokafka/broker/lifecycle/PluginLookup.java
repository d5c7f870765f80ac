package io.gokafka.broker.lifecycle;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.consensus.ConsensusAbility;
import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.objects.ObjectStoreProvider;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.api.source.SourceProvider;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.api.transport.TransportProvider;
import java.util.List;
import java.util.Set;

/**
 * Finds the plugins that a starting broker needs. This interface is no API for programs, which use {@code Plugins}.
 *
 * <p>Errors: a plugin that is missing, ambiguous or broken is a {@link ConfigException}.
 *
 * <p>Threading: safe for use by several threads.
 */
public interface PluginLookup {
    /** The storage of this name. Logs which plugin was found. */
    StorageProvider storage(String name);

    /** The storage of this name. Logs nothing. */
    StorageProvider storageForTools(String name);

    /** The names of the installed storages. */
    List<String> storageNames();

    /** The consensus of this name. Logs which plugin was found. */
    ConsensusProvider consensus(String name);

    /** The consensus of this name. Logs nothing. */
    ConsensusProvider consensusForTools(String name);

    /** The abilities that the provider of a consensus lacks. */
    Set<ConsensusAbility> lackedByConsensus(String name);

    /** The settings of all consensus plugins that can be loaded. */
    List<ConfigKey<?>> consensusKeys();

    /** The server's end of the transport of this name. */
    TransportProvider transport(String name);

    /** The client's end of the transport of this name. */
    ClientTransportProvider clientTransport(String name);

    /** The source of this name, for a link. */
    SourceProvider source(String name);

    /** The object store for URLs with this scheme. */
    ObjectStoreProvider objectStore(String name);

    /** The schemes of the installed object stores. */
    List<String> objectStoreNames();

    /** The installed schema formats. */
    SchemaFormats schemaFormats();

    /** The names of the features that come from plugin folders. */
    default List<String> featureNames() {
        return List.of();
    }
}
