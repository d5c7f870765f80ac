package io.gokafka.broker.feature.share;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.DescribeQueues;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.coordinator.CoordinatorType;
import io.gokafka.broker.coordinator.ImageTopics;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.coordinator.TopicView;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.feature.contract.QueuePositions;
import io.gokafka.broker.feature.contract.QueueUsage;
import io.gokafka.broker.feature.contract.ShareGroups;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.feature.contract.SourcePositions;
import io.gokafka.broker.hosting.InternalTopic;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.StateLimit;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.thread.Worker;
import io.gokafka.broker.transfer.PortableStates;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.request.MeasureQueues;
import io.gokafka.common.request.ReportStalledPartitions;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * Record delivery for share groups: sessions, locks, acknowledgements, their stored state, and dead letters. Membership and settings belong
 * to the group feature, without which this one does nothing.
 *
 * @param clocks provides the clock for locks and backoffs
 */
public record ShareFeature(Function<Kernel, CoordinatorClock> clocks) implements BrokerFeature {
    private static final ConfigKey<Integer> TOPIC_PARTITIONS = ConfigKey.integer(
            "share-topic-partitions",
            8,
            1,
            1_000,
            "Number of partitions for __share_group_state. Used only when the topic is created; later changes have no effect.");

    /** The feature's settings. */
    public static final List<ConfigKey<?>> KEYS = List.of(TOPIC_PARTITIONS);

    private static final Duration TICK_INTERVAL = Duration.ofMillis(100);
    private static final StateLimit.Kind QUEUES = new StateLimit.Kind(
            "queues",
            "share groups",
            "Give each application a fixed group.id. Delete unused share groups with"
                    + " 'gokafka groups delete --prefix TEXT'.");

    /** Uses the broker's clock. */
    public ShareFeature() {
        this(CoordinatorClock::of);
    }

    /** Uses a clock that is independent of the broker. */
    public ShareFeature(CoordinatorClock clock) {
        this(_ -> clock);
    }

    @Override
    public int order() {
        return 50;
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return KEYS;
    }

    @Override
    public void addRules(FeatureRules rules) {
        ShareRules.addTo(rules);
    }

    @Override
    public FeatureState state() {
        return new FeatureState(List.of(QueuePositions.KIND), List.of());
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        ShareSettings own = ShareSettings.from(settings);
        return context -> context.find(ShareGroups.class).ifPresent(groups -> install(context, groups, own, settings));
    }

    private void install(FeatureContext context, ShareGroups groups, ShareSettings settings, Settings broker) {
        int partitions = broker.get(TOPIC_PARTITIONS);
        Kernel kernel = context.kernel();
        CoordinatorClock clock = clocks.apply(kernel);
        StateBudget budget = StateBudget.install(
                context, ShareCoordinator.TOPIC, ResourceType.GROUP, QUEUES, MemoryAccount.HEAP.partOfHeap(16));
        CoordinatorRuntime<ShareCoordinator> coordinators = coordinators(kernel, clock, budget);
        context.addInternalTopic(new InternalTopic(
                ShareCoordinator.TOPIC, "share groups", partitions, FeatureLevel.BASE, coordinators::open));
        ShareServices services = new ShareServices(
                kernel,
                settings,
                clock,
                new CoordinatorClient(kernel, coordinators),
                budget,
                SourcePositions.of(context));
        FairShare fair = kernel.metadata().fairShares().of(ResourceType.GROUP).ignoringHeap();
        ShareSessions sessions = new ShareSessions(settings.maxSessions(), fair, services::configOf);
        ShareQueues queues = new ShareQueues(services, fair);
        QueueMeter meter = new QueueMeter(services, queues);
        ShareOffsets offsets = new ShareOffsets(services, groups, meter);
        ShareMaintenance upkeep = new ShareMaintenance(services, coordinators, meter);
        DeadLetters deadLetters = new DeadLetters(services, context.appendChecks());

        RequestRouter router = context.requests();
        new ShareStateHandlers(coordinators).addTo(router);
        new ShareSessionHandler(services, sessions, queues).addTo(router);
        offsets.addTo(router);
        LockKeeper locks = new LockKeeper(services, sessions, queues);
        locks.addTo(router);
        installJobs(context, services, queues, fair);
        router.addBlocking(MeasureQueues.class, (request, _) -> meter.measure(request));
        router.addBlocking(DescribeQueues.class, (request, _) -> upkeep.queues(request.maxBytes()));
        router.add(
                ReportStalledPartitions.class,
                (request, _) -> groups.reportStalled(request.group(), request.partitions())
                        .thenApply(_ -> new ReportStalledPartitions.Result()));
        groups.beforeCreation((group, client) -> budget.admit("share group", group, client));
        groups.beforeDeletion(offsets::deleteAll);

        context.addJob(Worker.whileActive("share-locks", TICK_INTERVAL, queues.activity(), () -> {
            sessions.expire(services.nanos());
            queues.tick();
            locks.tick();
            deadLetters.tick(queues.all());
        }));
        context.addJob(Worker.of("share-upkeep", ShareMaintenance.INTERVAL, upkeep::check));
        context.addJob(Worker.of("share-stalls", StallReporter.INTERVAL, new StallReporter(services, queues)::check));
        context.addJob(
                Worker.of("share-progress", ProgressWatch.INTERVAL, new ProgressWatch(services, groups, meter)::check));
        context.addJob(Worker.of(
                "share-topics", ShareMaintenance.INTERVAL, new QueueTopics(services, meter, coordinators)::check));
        QueueRetention.install(context, services, meter, QueueRetention.interval(broker));
        PortableStates.of(context)
                .add(new QueueState(
                        kernel.caller(),
                        services,
                        groups,
                        coordinators,
                        PortableStates.of(context).gate()));
        context.addMetrics(QueueMetrics::writeTo);
        context.provide(QueueUsage.class, upkeep);
    }

    /** Serves the workers that have no session. */
    private static void installJobs(
            FeatureContext context, ShareServices services, ShareQueues queues, FairShare fair) {
        JobLeader leader = new JobLeader(services, queues);
        JobLeaders leaders = new JobLeaders(services, leader);
        JobReceiver receiver = new JobReceiver(services, leaders);
        JobHandlers handlers = new JobHandlers(services, receiver, new ReceiptRouter(services, leaders), fair);
        leader.addTo(context.requests());
        handlers.addTo(context.requests());
        context.addJob(Worker.whileActive("share-receives", JobReceiver.INTERVAL, receiver.activity(), receiver::tick));
        context.addStopStep(handlers::stop);
    }

    /** These coordinators need no ticks. */
    private CoordinatorRuntime<ShareCoordinator> coordinators(
            Kernel kernel, CoordinatorClock clock, StateBudget budget) {
        MetadataAccess metadata = kernel.metadata();
        TopicView topics = new ImageTopics(metadata::latest);
        CoordinatorType<ShareStates, ShareCoordinator> type = new CoordinatorType<>(
                "share-states",
                "the state of share group",
                ShareCoordinator.TOPIC,
                ShareCoordinator.class,
                clock.wall(),
                () -> new ShareStates(() -> metadata.image().level(), budget),
                partition -> new ShareCoordinator(partition.operations(), topics, metadata::image));
        return new CoordinatorRuntime<>(type, metadata, kernel.hosted(), kernel.directory(), kernel.router()::isOpen);
    }
}
