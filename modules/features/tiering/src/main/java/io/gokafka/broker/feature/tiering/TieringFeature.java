package io.gokafka.broker.feature.tiering;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.feature.contract.SharedStore;
import io.gokafka.broker.feature.contract.TieringReport;
import io.gokafka.broker.feature.tiering.read.CachedReads;
import io.gokafka.broker.feature.tiering.store.Problems;
import io.gokafka.broker.feature.tiering.store.StoreMeter;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.feature.tiering.sweep.SweepJob;
import io.gokafka.broker.feature.tiering.upload.UploadJob;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.thread.Worker;
import io.gokafka.broker.tier.TieredReads;
import java.time.Duration;
import java.util.List;

/** Moves the old records of tiered topics to the object store, and reads them from there. */
public final class TieringFeature implements BrokerFeature {
    private static final ConfigKey<Duration> SWEEP_INTERVAL = ConfigKey.duration(
            "tiering-cleanup-interval",
            "10m",
            Duration.ofSeconds(1),
            Duration.ofDays(7),
            "Interval between cleanups of tiered objects that belong to deleted records and topics. Large stores are cleaned less often.");

    /** The feature's settings. */
    public static final List<ConfigKey<?>> KEYS = List.of(SWEEP_INTERVAL);

    private static final Duration UPLOAD_CHECK = Duration.ofMillis(500);
    private static final Duration CACHE_CHECK = Duration.ofSeconds(1);
    private static final Duration SWEEP_CHECK = Duration.ofSeconds(1);

    /** Called by the service loader. */
    public TieringFeature() {}

    @Override
    public int order() {
        return 90;
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return KEYS;
    }

    @Override
    public void addRules(FeatureRules rules) {
        TieringPermissions.addTo(rules);
    }

    /** Links and backups read tiered records like any others. */
    @Override
    public FeatureState state() {
        return FeatureState.NONE;
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        Duration interval = settings.get(SWEEP_INTERVAL);
        return context -> context.find(SharedStore.class).ifPresent(shared -> install(context, shared, interval));
    }

    private static void install(FeatureContext context, SharedStore shared, Duration sweepInterval) {
        ClusterCaller cluster = context.kernel().caller();
        TierStore store = new TierStore(shared, new StoreMeter());
        Problems problems = new Problems();
        CachedReads reads = new CachedReads(store, problems);
        UploadJob uploads = new UploadJob(cluster, store, problems);
        SweepJob sweeps = new SweepJob(cluster, store, problems, sweepInterval);
        if (shared.exists()) {
            context.kernel().metadata().allowTiering();
            shared.checkEvery(sweepInterval);
            context.addJob(Worker.of("tiering", UPLOAD_CHECK, uploads::pass));
            context.addJob(Worker.of("tiering-cache", CACHE_CHECK, reads::expire));
            context.addJob(Worker.of("tiering-cleanup", SWEEP_CHECK, sweeps::pass));
        }
        TieringReports reports = new TieringReports(cluster, store, problems, uploads, sweeps);
        context.provide(TieredReads.class, reads);
        context.provide(TieringReport.class, reports);
        context.addMetrics((out, _) -> reports.writeTo(out));
        new TieringRequests(cluster, store, reports, sweeps).addTo(context.requests());
    }
}
