package io.gokafka.broker.feature.schedule;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.CancelSchedule;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.ListSchedules;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.Right;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.feature.schedule.delivery.DeliveryServices;
import io.gokafka.broker.feature.schedule.delivery.Schedulers;
import io.gokafka.broker.feature.schedule.index.IndexBudget;
import io.gokafka.broker.feature.schedule.topic.ScheduleRights;
import io.gokafka.broker.feature.schedule.topic.Standbys;
import io.gokafka.broker.feature.schedule.topic.Targets;
import io.gokafka.broker.limit.StateLimit;
import io.gokafka.broker.partition.write.AppendGate;
import io.gokafka.broker.request.BlockingHandler;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.thread.Worker;
import io.gokafka.common.memory.MemoryAccount;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Delivers each record of a schedule topic to the topic's target, at the time in the record's header. */
public final class ScheduleFeature implements BrokerFeature {
    private static final ConfigKey<Integer> MAX_WAITING = ConfigKey.integer(
            "schedule-max-waiting",
            0,
            0,
            500_000_000,
            "Maximum number of pending scheduled records in the partitions this broker leads. Each uses 64 bytes of heap. 0 allows up to a sixth of the heap.");
    private static final ConfigKey<Boolean> DELIVERY = ConfigKey.flag(
            "schedule-delivery",
            true,
            "Whether this broker delivers scheduled records when they are due. Set to false on all brokers before starting a cluster whose standby has taken over.");
    private static final StateLimit.Kind LIMIT = new StateLimit.Kind(
            "schedules", "scheduled records", "Cancel records, or raise schedule-max-waiting if it is set.");

    @Override
    public List<ConfigKey<?>> settings() {
        return List.of(MAX_WAITING, DELIVERY);
    }

    @Override
    public void addRules(FeatureRules rules) {
        rules.add(
                ListSchedules.class,
                (r, who) -> who.needs(Right.topic(Operation.READ, r.topic())).ask(r));
        rules.add(
                CancelSchedule.class,
                (r, who) -> who.change(
                        Right.topic(Operation.WRITE, r.topic()),
                        r,
                        "cancel the scheduled record '" + Printable.text(new String(r.key(), StandardCharsets.UTF_8))
                                + "' in topic '" + r.topic() + "'"));
    }

    /** Schedules are exported with their topics. */
    @Override
    public FeatureState state() {
        return FeatureState.NONE;
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        return context -> install(context, settings);
    }

    private static void install(FeatureContext context, Settings settings) {
        Standbys standbys = new Standbys(context.kernel(), System::nanoTime);
        context.addJob(Worker.of("schedule-standbys", Standbys.INTERVAL, standbys::maintain));
        if (context.requests().kinds().contains(ExportState.class)) { // no link can read a broker that exports nothing
            context.requests()
                    .addCase(ExportState.class, request -> request.kind().equals(ExportState.STANDBY), (BlockingHandler<
                                    ExportState, ExportState.Result>)
                            standbys::respond);
        }

        DeliveryServices services = services(context, settings, standbys);
        Schedulers schedulers = new Schedulers(services);
        context.addJob(Worker.of("schedules", Duration.ofSeconds(1), schedulers::supervise));
        context.addStopStep(schedulers::finish);

        StateLimit limit = new StateLimit(LIMIT, services.budget()::usedRatio, services.budget()::describeLargestTeam);
        context.kernel().metadata().fairShares().countHeap(services.budget()::heapBytes);
        RecentRejections rejections = new RecentRejections();
        context.addLimit(limit);
        context.addAppendCheck(
                List.of(ScheduledRecords.TARGET), new ScheduleCheck(services, schedulers, limit, rejections));
        new ScheduleRights(context.kernel().metadata()::image)
                .addTo(context.kernel().security().featureRules());

        ScheduleHandlers handlers = new ScheduleHandlers(services, schedulers, rejections);
        context.requests().addBlocking(ListSchedules.class, (request, _) -> handlers.list(request));
        context.requests().addBlocking(CancelSchedule.class, (request, _) -> handlers.cancel(request));

        ScheduleReports reports = new ScheduleReports(schedulers);
        context.addMetrics(reports);
        context.addWarnings(reports::warnings);
    }

    private static DeliveryServices services(FeatureContext context, Settings settings, Standbys standbys) {
        MemoryAccount heap = MemoryAccount.HEAP;
        int maxWaiting = settings.get(MAX_WAITING);
        return new DeliveryServices(
                context.kernel(),
                new Targets(
                        context.kernel(),
                        DynamicSettings.topicDefaults(BrokerConfig.from(settings)),
                        context.appendChecks(),
                        context.find(AppendGate.class).orElse(AppendGate.OPEN),
                        settings.get(DELIVERY),
                        standbys),
                new IndexBudget(
                        maxWaiting > 0 ? maxWaiting : heap.partOfHeap(6) / IndexBudget.RECORD_BYTES,
                        context.kernel()
                                .metadata()
                                .fairShares()
                                .of(ResourceType.TOPIC)
                                .elastic()),
                heap.pooled("schedule-reads", heap.partOfHeap(32)),
                heap.pooled("schedule-deliveries", heap.partOfHeap(16)),
                heap.pooled("schedule-read-ahead", heap.partOfHeap(16)));
    }
}
