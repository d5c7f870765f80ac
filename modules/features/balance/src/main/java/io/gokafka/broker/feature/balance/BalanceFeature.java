package io.gokafka.broker.feature.balance;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.AlterBalance;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.DrainBroker;
import io.gokafka.api.request.PinPartitions;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.feature.contract.BalanceReport;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.security.access.Changes;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.thread.Worker;
import java.time.Duration;
import java.util.List;

/** Rebalancing, repair and draining. Provides the {@link BalanceReport}. */
public final class BalanceFeature implements BrokerFeature {
    private static final Duration TICK = Duration.ofSeconds(1);

    @Override
    public int order() {
        return 60;
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return BalanceSettings.KEYS;
    }

    @Override
    public void addRules(FeatureRules rules) {
        Right alter = Right.cluster(Operation.ALTER);
        rules.add(
                DescribeBalance.class,
                (r, who) -> who.needs(Right.cluster(Operation.DESCRIBE)).ask(r));
        rules.add(AlterBalance.class, (r, who) -> who.change(alter, r, r.pause() ? "pause" : "start"));
        rules.add(PinPartitions.class, (r, who) -> who.change(alter, r, auditLine(r)));
        rules.add(
                DrainBroker.class,
                (r, who) -> who.change(alter, r, (r.cancel() ? "end the drain of " : "drain ") + r.id()));
    }

    /** Pins, drains and plans refer to this cluster's brokers. */
    @Override
    public FeatureState state() {
        return FeatureState.NONE;
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        BalanceSettings chosen = BalanceSettings.of(settings);
        return context -> install(context, chosen);
    }

    private static void install(FeatureContext context, BalanceSettings settings) {
        Kernel kernel = context.kernel();
        BalanceJob job = new BalanceJob(new LiveCluster(kernel), settings, System::nanoTime);

        Worker worker = Worker.of("balance", TICK, job::pass);
        kernel.metadata().onChange(_ -> {
            if (job.isMoving()) {
                worker.wake();
            }
        });
        context.addJob(worker);
        BalanceHandlers handlers = new BalanceHandlers(kernel, job);
        handlers.addTo(context.requests());
        context.addMetrics((out, cluster) -> cluster.status()
                .flatMap(DescribeStatus.Result::balance)
                .ifPresent(balance -> BalanceMetrics.writeTo(balance, out)));
        context.provide(BalanceReport.class, handlers::report);
    }

    private static String auditLine(PinPartitions request) {
        String partitions = Changes.cut(request.partitions().toString(), Changes.MAX_TEXT_LENGTH);
        return (request.unpin() ? "unpin " : "pin ")
                + Changes.cut(request.topic(), 255)
                + (request.partitions().isEmpty() ? "" : ", partitions " + partitions);
    }
}
