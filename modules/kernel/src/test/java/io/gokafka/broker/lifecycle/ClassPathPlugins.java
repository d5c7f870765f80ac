package io.gokafka.broker.lifecycle;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.consensus.ConsensusAbility;
import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.objects.ObjectStoreProvider;
import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.api.source.SourceProvider;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.api.transport.TransportProvider;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The plugins among the test dependencies of a module. */
final class ClassPathPlugins implements PluginLookup {
    @Override
    public StorageProvider storage(String name) {
        return find(StorageProvider.class, StorageProvider::name, name);
    }

    @Override
    public ConsensusProvider consensus(String name) {
        return find(ConsensusProvider.class, ConsensusProvider::name, name);
    }

    @Override
    public TransportProvider transport(String name) {
        return find(TransportProvider.class, TransportProvider::name, name);
    }

    @Override
    public ClientTransportProvider clientTransport(String name) {
        return find(ClientTransportProvider.class, ClientTransportProvider::name, name);
    }

    @Override
    public SourceProvider source(String name) {
        return find(SourceProvider.class, SourceProvider::name, name);
    }

    @Override
    public ObjectStoreProvider objectStore(String name) {
        return find(ObjectStoreProvider.class, ObjectStoreProvider::name, name);
    }

    @Override
    public StorageProvider storageForTools(String name) {
        return storage(name);
    }

    @Override
    public ConsensusProvider consensusForTools(String name) {
        return consensus(name);
    }

    @Override
    public Set<ConsensusAbility> lackedByConsensus(String name) {
        return ConsensusAbility.lackedBy(consensus(name));
    }

    @Override
    public List<String> storageNames() {
        return all(StorageProvider.class).map(StorageProvider::name).toList();
    }

    @Override
    public List<String> objectStoreNames() {
        return all(ObjectStoreProvider.class).map(ObjectStoreProvider::name).toList();
    }

    @Override
    public List<ConfigKey<?>> consensusKeys() {
        return all(ConsensusProvider.class)
                .flatMap(plugin -> plugin.settings().stream())
                .toList();
    }

    @Override
    public SchemaFormats schemaFormats() {
        return SchemaFormats.of(() -> all(SchemaFormat.class).toList());
    }

    private static <T> T find(Class<T> kind, Function<T, String> nameOf, String name) {
        return all(kind)
                .filter(plugin -> nameOf.apply(plugin).equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new ConfigException("no test dependency has the " + kind.getSimpleName() + " '" + name + "'"));
    }

    static <T> Stream<T> all(Class<T> kind) {
        return ServiceLoader.load(kind, kind.getClassLoader()).stream().map(ServiceLoader.Provider::get);
    }
}
