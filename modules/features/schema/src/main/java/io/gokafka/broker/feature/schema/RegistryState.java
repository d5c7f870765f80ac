package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.feature.contract.RegistryContent;
import io.gokafka.broker.feature.schema.decision.Deletions;
import io.gokafka.broker.feature.schema.decision.IdGap;
import io.gokafka.broker.feature.schema.decision.SettingsDecisions;
import io.gokafka.broker.feature.schema.state.SchemaCodec;
import io.gokafka.broker.feature.schema.state.SchemaRecord;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.transfer.ImportReport;
import io.gokafka.broker.transfer.ImportTerms;
import io.gokafka.broker.transfer.PortableState;
import io.gokafka.common.request.ImportState;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The schema registry as portable state. Thread-safe. */
final class RegistryState implements PortableState<RegistryContent> {
    private static final int MAX_REMEMBERED = 200_000;

    private final ClusterCaller cluster;
    private final RegistryLeader leader;
    private final Registrar registrar;
    private final RegistryExport export;

    /** Versions of other registries that the leader has found equal although their texts differ. An ID's meaning never changes. */
    private final Set<String> equal = ConcurrentHashMap.newKeySet();

    RegistryState(ClusterCaller cluster, RegistryLeader leader, Registrar registrar) {
        this.cluster = cluster;
        this.leader = leader;
        this.registrar = registrar;
        this.export = new RegistryExport(cluster, leader);
    }

    @Override
    public String kind() {
        return RegistryContent.KIND;
    }

    @Override
    public Class<RegistryContent> type() {
        return RegistryContent.class;
    }

    @Override
    public byte[] export(String part, RequestContext reader) throws InterruptedException {
        return export.export(part, reader);
    }

    /** The registry's leader responds. */
    @Override
    public boolean readsMetadata() {
        return false;
    }

    @Override
    public RegistryContent read(String part, Exported exported) throws InterruptedException {
        return RegistryExport.read(exported, RegistryContent.maxCharacters());
    }

    @Override
    public ImportReport importFrom(String part, RegistryContent there, ImportTerms terms) throws InterruptedException {
        if (equal.size() > MAX_REMEMBERED) {
            equal.clear();
        }
        RegistryContent here = RegistryExport.read(name -> export.export(name, BROKER), Long.MAX_VALUE);
        RegistryImport.Leader steps = change -> {
            store(
                    new ImportState(kind(), part, change.toBytes(), List.of(), terms.term(), terms.round()),
                    RequestContext.LOCAL);
        };
        if (!terms.isDryRun()) {
            OptionalInt lastId = IdGap.lastId(
                    there, here.lastId(), cluster.kernel().directory().clusterId());
            if (lastId.isPresent()) {
                steps.make(new RegistryChange.SkipIds(lastId.getAsInt()));
            }
        }
        return new RegistryImport(there, here, terms, steps, equal).run();
    }

    @Override
    public void store(ImportState request, RequestContext sender) throws InterruptedException {
        RegistryChange change = RegistryChange.of(request.data());
        var _ = leader.apply(request, sender, registry -> {
            make(change, registry);
            return new ImportState.Result();
        });
    }

    private void make(RegistryChange change, Registry registry) throws InterruptedException {
        var _ = switch (change) {
            case RegistryChange.Add(ListSchemas.Entry entry, boolean isTrial) -> {
                SchemaVersion version = entry.version();
                yield registrar.copy(
                        new RegisterSchema(
                                version.subject(),
                                entry.schema(),
                                false,
                                version.id(),
                                version.version(),
                                version.guid()),
                        isTrial ? new Trial(registry) : registry);
            }
            case RegistryChange.Delete(ListSchemas.Entry entry, boolean permanent) ->
                registry.decide(state -> Deletions.deleteCopy(state, entry.version(), permanent));
            case RegistryChange.Configure(String subject, SchemaSettings settings) ->
                registry.decide(state -> SettingsDecisions.copy(state, subject, settings, registrar.capacity()));
            case RegistryChange.SkipIds(int lastId) ->
                registry.decide(_ -> SchemaCodec.decision(List.of(new SchemaRecord.IdsUsed(lastId, 0, 0)), true));
        };
    }

    /** Runs decisions without storing them. */
    private record Trial(Registry registry) implements Registry {
        @Override
        public <T> T read(Function<SchemasState, T> query) throws InterruptedException {
            return registry.read(query);
        }

        @Override
        public <T> T decide(Function<SchemasState, Decision<T>> operation) throws InterruptedException {
            return registry.read(operation).answer();
        }
    }
}
