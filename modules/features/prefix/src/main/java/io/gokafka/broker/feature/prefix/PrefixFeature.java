package io.gokafka.broker.feature.prefix;

import io.gokafka.api.config.Settings;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.partition.write.AppendGate;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.thread.Worker;
import io.gokafka.broker.transfer.PortableStates;
import java.util.List;

/** Limits per topic prefix. Provides the {@link AppendGate}. */
public final class PrefixFeature implements BrokerFeature {
    private static final int MAX_WARNINGS = 10;

    @Override
    public int order() {
        return 65;
    }

    @Override
    public void addRules(FeatureRules rules) {
        PrefixRights.addTo(rules);
    }

    @Override
    public FeatureState state() {
        return new FeatureState(
                List.of(PortableLimits.KIND),
                List.of(
                        "Prefix limits are not copied. Set them on this cluster with 'gokafka limits set' or 'gokafka apply'."));
    }

    @Override
    public BrokerFeature.Instance create(Settings settings, TopicDirectory topics) {
        return PrefixFeature::install;
    }

    private static void install(FeatureContext context) {
        Kernel kernel = context.kernel();
        LocalSizes sizes = new LocalSizes(kernel, System::nanoTime);
        context.requests().addBlocking(SizeExchange.REQUEST, (sums, _) -> {
            sizes.remember(sums);
            return sizes.measure();
        });
        context.addJob(Worker.of("prefix-sizes", SizePoller.INTERVAL, new SizePoller(kernel.caller(), sizes)::pass));

        FullPrefixGate gate = new FullPrefixGate(kernel.metadata(), sizes);
        context.provide(AppendGate.class, gate);
        context.addWarnings(() -> warnings(kernel.metadata(), gate));

        PrefixReport report = new PrefixReport(kernel.metadata(), sizes);
        new PrefixHandlers(kernel, report).addTo(context.requests());
        context.addMetrics(new PrefixMetrics(report));
        PortableStates.of(context).add(new PortableLimits(kernel.caller()));
    }

    /** Only one broker warns, so that the status names each prefix once. */
    private static List<String> warnings(MetadataAccess metadata, FullPrefixGate gate) {
        return metadata.isLeader()
                ? Prefixes.of(metadata.image()).all().stream()
                        .filter(Prefix::isFull)
                        .limit(MAX_WARNINGS)
                        .map(full -> gate.why("'" + full.pattern() + "'", full))
                        .toList()
                : List.of();
    }
}
