package io.gokafka.broker.plugin;

import static io.gokafka.broker.plugin.PluginContext.withContextLoader;

import io.gokafka.api.HostPort;
import io.gokafka.api.LogId;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreProvider;
import io.gokafka.api.security.ClientSecurity;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceProvider;
import io.gokafka.api.source.SourceSettings;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.storage.StorageUse;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.api.transport.Transport;
import io.gokafka.api.transport.TransportContext;
import io.gokafka.api.transport.TransportProvider;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleConsumer;

/** Provider wrappers that set the plugin's context class loader for each call, so that callers cannot forget to. */
final class InContext {
    private InContext() {}

    record OfStorage(StorageProvider plugin) implements StorageProvider {
        @Override
        public String name() {
            return plugin.name();
        }

        @Override
        public List<ConfigKey<?>> settings() {
            return withContextLoader(plugin, plugin::settings);
        }

        @Override
        public void checkPlatform() {
            var _ = withContextLoader(plugin, () -> {
                plugin.checkPlatform();
                return true;
            });
        }

        @Override
        public boolean recognises(Path directory) {
            return withContextLoader(plugin, () -> plugin.recognises(directory));
        }

        @Override
        public Storage open(StorageContext context) {
            return withContextLoader(plugin, () -> plugin.open(context));
        }

        @Override
        public Storage open(StorageContext context, StorageUse use) {
            return withContextLoader(plugin, () -> plugin.open(context, use));
        }

        @Override
        public boolean needsConversion(StorageContext context) {
            return withContextLoader(plugin, () -> plugin.needsConversion(context));
        }

        @Override
        public Map<LogId, String> convert(StorageContext context, DoubleConsumer progress) {
            return withContextLoader(plugin, () -> plugin.convert(context, progress));
        }

        @Override
        public Optional<StorageInspection> inspect(StorageContext context) {
            return withContextLoader(plugin, () -> plugin.inspect(context));
        }

        @Override
        public Optional<StorageInspection> inspectToSalvage(StorageContext context) {
            return withContextLoader(plugin, () -> plugin.inspectToSalvage(context));
        }
    }

    record OfConsensus(ConsensusProvider plugin) implements ConsensusProvider {
        @Override
        public String name() {
            return plugin.name();
        }

        @Override
        public List<ConfigKey<?>> settings() {
            return withContextLoader(plugin, plugin::settings);
        }

        @Override
        public Consensus start(ConsensusContext context) {
            return withContextLoader(plugin, () -> plugin.start(context));
        }

        @Override
        public boolean awaitPeer(HostPort bindAddress, Security security, Duration atMost) {
            return withContextLoader(plugin, () -> plugin.awaitPeer(bindAddress, security, atMost));
        }

        @Override
        public boolean supportsSecurity() {
            return plugin.supportsSecurity();
        }

        @Override
        public boolean supportsLeadAlone() {
            return plugin.supportsLeadAlone();
        }
    }

    record OfTransport(TransportProvider plugin) implements TransportProvider {
        @Override
        public String name() {
            return plugin.name();
        }

        @Override
        public List<ConfigKey<?>> settings() {
            return withContextLoader(plugin, plugin::settings);
        }

        @Override
        public Transport start(TransportContext context) {
            return withContextLoader(plugin, () -> plugin.start(context));
        }

        @Override
        public boolean supportsSecurity() {
            return plugin.supportsSecurity();
        }
    }

    record OfSource(SourceProvider plugin) implements SourceProvider {
        @Override
        public String name() {
            return plugin.name();
        }

        @Override
        public Source open(List<HostPort> addresses, SourceSettings settings) {
            return withContextLoader(plugin, () -> plugin.open(addresses, settings));
        }
    }

    record OfObjectStore(ObjectStoreProvider plugin) implements ObjectStoreProvider {
        @Override
        public String name() {
            return plugin.name();
        }

        @Override
        public List<ConfigKey<?>> settings() {
            return withContextLoader(plugin, plugin::settings);
        }

        @Override
        public ObjectStore open(URI location, Settings settings) {
            return withContextLoader(plugin, () -> plugin.open(location, settings));
        }
    }

    record OfClientTransport(ClientTransportProvider plugin) implements ClientTransportProvider {
        @Override
        public String name() {
            return plugin.name();
        }

        @Override
        public ClientTransport open(Settings settings) {
            return withContextLoader(plugin, () -> plugin.open(settings));
        }

        @Override
        public ClientTransport open(Settings settings, ClientSecurity security) {
            return withContextLoader(plugin, () -> plugin.open(settings, security));
        }
    }
}
