package io.gokafka.broker.feature.schema;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.feature.contract.RegistryContent;
import io.gokafka.broker.feature.contract.SchemaDirectory;
import io.gokafka.broker.feature.schema.decision.Capacity;
import io.gokafka.broker.feature.schema.rest.RegistryHandler;
import io.gokafka.broker.feature.schema.rest.RestFormats;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.hosting.InternalTopic;
import io.gokafka.broker.hosting.LocalPartitions;
import io.gokafka.broker.http.HttpLogin;
import io.gokafka.broker.http.HttpPort;
import io.gokafka.broker.http.KnownHosts;
import io.gokafka.broker.limit.FairShares;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.transfer.PortableStates;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The schema registry. It loads no format, creates no topic and starts no thread before its first use. */
public final class SchemaFeature implements BrokerFeature {
    @Override
    public int order() {
        return 10;
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return SchemaKeys.ALL;
    }

    @Override
    public void addRules(FeatureRules rules) {
        SchemaRules.addTo(rules);
    }

    @Override
    public FeatureState state() {
        return new FeatureState(List.of(RegistryContent.KIND), List.of());
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        return new RegistryOnBroker(settings, new CompletableFuture<>());
    }

    /** The port starts listening before the feature is installed, so the parser is supplied later. */
    private record RegistryOnBroker(Settings settings, CompletableFuture<SchemaParser> parser)
            implements Instance, RestFormats {
        @Override
        public List<HttpPort> ports() {
            return settings.get(SchemaKeys.ADDRESS).stream()
                    .map(address -> new HttpPort(
                            BrokerInfo.REGISTRY,
                            address,
                            (requests, security) -> new RegistryHandler(
                                    requests, new HttpLogin(security), KnownHosts.of(settings, address), this)))
                    .toList();
        }

        @Override
        public void install(FeatureContext context) {
            Kernel kernel = context.kernel();
            parser.complete(new SchemaParser(context.find(SchemaFormats.class).orElseThrow()));
            FairShares shares = kernel.metadata().fairShares();
            Capacity capacity = new Capacity(SchemaKeys.maxBytes(settings), shares.of(ResourceType.SUBJECT));
            // The registry has one partition, so a snapshot doubles its memory.
            shares.countHeap(() -> RegistryPartition.in(kernel.hosted())
                    .map(registry -> 2 * registry.stats().bytes())
                    .orElse(0L));
            int recoveries =
                    ClusterGeneration.of(kernel.directory().clusterId()).recoveries();
            Registrar registrar = new Registrar(
                    parser.join(),
                    capacity,
                    () -> recoveries + uncleanElections(kernel.hosted()),
                    kernel.directory().clusterId(),
                    kernel.clock(),
                    System::nanoTime);
            RegistryLeader leader = new RegistryLeader(kernel);
            KnownSchemas known = new KnownSchemas(kernel.hosted(), leader, System::nanoTime);

            context.addInternalTopic(new InternalTopic(
                    SchemasState.TOPIC, RegistryLeader.PURPOSE, 1, FeatureLevel.BASE, RegistryPartition::open));
            new SchemaHandlers(context.requests(), leader, registrar, known).addAll();
            PortableStates.of(context).add(new RegistryState(kernel.caller(), leader, registrar));
            context.provide(SchemaDirectory.class, known);
            context.addMetrics((out, _) -> SchemaMetrics.writeTo(kernel.hosted(), capacity.maxBytes(), out));
        }

        @Override
        public List<String> types(RequestContext client) {
            return installedParser().types(client);
        }

        @Override
        public String serialized(DescribeSchema.Result schema, RequestContext client) {
            return installedParser().serialized(schema, client);
        }

        @Override
        public String portable(DescribeSchema.Result schema, RequestContext client) {
            return installedParser().portable(schema, client);
        }

        @Override
        public String withMaps(DescribeSchema.Result schema, RequestContext client) {
            return installedParser().withMaps(schema, client);
        }

        private SchemaParser installedParser() {
            if (!parser.isDone()) {
                throw new RequestException(ErrorCode.UNAVAILABLE, "the broker is starting up; try again in a moment");
            }
            return parser.join();
        }
    }

    /** They are counted in the term: an unclean election adds 2^16, and a cluster recovery 2^20. */
    private static int uncleanElections(LocalPartitions hosted) {
        long term = hosted.find(SchemasState.TOPIC, 0)
                .map(partition -> partition.replica().role().term())
                .orElse(0L);
        return (int) ((term >> 16) % 16);
    }
}
