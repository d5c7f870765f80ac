package io.gokafka.broker.feature.backups;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.extension.ObjectStores;
import io.gokafka.broker.feature.backups.create.BackupContext;
import io.gokafka.broker.feature.backups.create.BackupSchedule;
import io.gokafka.broker.feature.backups.identity.StoreGuard;
import io.gokafka.broker.feature.backups.identity.StoreWatch;
import io.gokafka.broker.feature.backups.store.Archives;
import io.gokafka.broker.feature.backups.store.Limits;
import io.gokafka.broker.feature.contract.BackupsReport;
import io.gokafka.broker.feature.contract.SharedStore;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.transfer.PortableStates;
import java.time.InstantSource;
import java.util.List;

/** Backups in an object store, and restores. */
public final class BackupsFeature implements BrokerFeature {
    /** The feature's settings. */
    public static final List<ConfigKey<?>> KEYS = BackupSettings.KEYS;

    /** The store is checked at least as often as expired backups are cleaned up. */
    private static final int CHECKS_IN_A_RETENTION = 14;

    /** Called by the service loader. */
    public BackupsFeature() {}

    @Override
    public int order() {
        return 80;
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return KEYS;
    }

    @Override
    public void addRules(FeatureRules rules) {
        BackupRules.addTo(rules);
    }

    /** The backups stay in their store, where any cluster can read them. */
    @Override
    public FeatureState state() {
        return FeatureState.NONE;
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        BackupSettings own = BackupSettings.of(settings);
        return context -> install(context, own);
    }

    private static void install(FeatureContext context, BackupSettings settings) {
        ClusterCaller cluster = context.kernel().caller();
        InstantSource clock = context.kernel().clock();
        BackupSchedule schedule = settings.schedule();
        Archives archives = new Archives(
                context.find(ObjectStores.class).orElseThrow(),
                schedule.store(),
                Limits.ofHeap(Runtime.getRuntime().maxMemory()));
        archives.openOwn();
        BackupContext parts = new BackupContext(
                cluster, PortableStates.of(context), archives, new StoreGuard(cluster, archives), clock);
        BackupWorkers workers = new BackupWorkers(parts, settings);
        workers.addTo(context);
        if (archives.hasOwn()) {
            parts.guard().checkEvery(schedule.retention().dividedBy(CHECKS_IN_A_RETENTION));
            StoreWatch.addTo(context, parts.guard());
        }
        new StoreRequests(cluster, parts.guard()).addTo(context.requests());

        BackupReports reports = new BackupReports(cluster::image, schedule, clock);
        context.provide(BackupsReport.class, reports);
        context.provide(SharedStore.class, new OwnStore(parts, workers.backups()));
        context.addMetrics((out, _) -> reports.writeTo(out));
        new ClientRequests(
                        parts,
                        settings,
                        workers,
                        reports,
                        context.find(SharedStore.class).orElseThrow())
                .addTo(context.requests());
        new BrokerRequests(parts, workers).addTo(context.requests());
    }
}
