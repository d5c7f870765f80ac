package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicNames;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.config.ConsumerTimes;
import io.gokafka.broker.config.TopicKeys;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorInstallation;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.coordinator.ImageTopics;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.feature.contract.GroupConfigs;
import io.gokafka.broker.feature.contract.GroupOffsets;
import io.gokafka.broker.feature.contract.GroupUsage;
import io.gokafka.broker.feature.contract.Restores;
import io.gokafka.broker.feature.contract.ShareGroups;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.feature.contract.Shortlist;
import io.gokafka.broker.feature.contract.SourcePositions;
import io.gokafka.broker.feature.contract.TransactionOutcomes;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.timeout.MemberTimeouts;
import io.gokafka.broker.limit.StateLimit;
import io.gokafka.broker.partition.write.TransactionCheck;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.thread.Worker;
import io.gokafka.broker.transfer.PortableStates;
import io.gokafka.common.memory.MemoryAccount;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Consumer groups, their committed offsets, and share group membership. Offsets can be committed in transactions if the broker also has the
 * transaction feature.
 *
 * @param clocks provides the coordinators' clock
 */
public record GroupFeature(Function<Kernel, CoordinatorClock> clocks) implements BrokerFeature {
    private static final Duration HANGING_OFFSETS_INTERVAL = Duration.ofSeconds(5);
    private static final StateLimit.Kind GROUPS = new StateLimit.Kind(
            "groups",
            "groups",
            "Give each application a fixed group.id. Delete unused groups with 'gokafka groups delete --prefix TEXT',"
                    + " or lower offsets-retention.");

    /** Uses the broker's clock. */
    public GroupFeature() {
        this(CoordinatorClock::of);
    }

    /** Uses a clock that is independent of the broker. */
    public GroupFeature(CoordinatorClock clock) {
        this(_ -> clock);
    }

    @Override
    public int order() {
        return 40;
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return Stream.concat(GroupSettings.KEYS.stream(), ShareSettings.KEYS.stream())
                .toList();
    }

    @Override
    public void addRules(FeatureRules rules) {
        GroupRules.addTo(rules);
    }

    @Override
    public FeatureState state() {
        return new FeatureState(List.of(GroupOffsets.KIND, GroupConfigs.KIND), List.of());
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        GroupSettings own = GroupSettings.from(settings);
        return context -> install(context, settings, own);
    }

    private void install(FeatureContext context, Settings settings, GroupSettings own) {
        Kernel kernel = context.kernel();
        CoordinatorClock clock = clocks.apply(kernel);
        GroupServices services = new GroupServices(
                own,
                group -> kernel.metadata().latest().image().groupConfigs().getOrDefault(group, Map.of()),
                new ImageTopics(
                        kernel.metadata()::latest,
                        (image, id) -> Restores.isOverClients(image, List.of(id)),
                        (image, id) -> Restores.areBeingRestored(image, List.of(id))),
                clock,
                () -> kernel.metadata().image().level(),
                context.find(TransactionCheck.class).orElse(TransactionCheck.NONE),
                new MemberTimeouts(),
                kernel.security().authorizer());
        StateBudget budget = StateBudget.install(
                context, TopicNames.CONSUMER_OFFSETS, ResourceType.GROUP, GROUPS, MemoryAccount.HEAP.partOfHeap(8));
        CoordinatorRuntime<GroupCoordinator> coordinators = CoordinatorInstallation.install(
                context,
                services.coordinatorType(budget),
                settings.get(TopicKeys.OFFSETS_TOPIC_PARTITIONS),
                FeatureLevel.BASE);
        ShareGroupService shares = new ShareGroupService(coordinators);
        context.provide(ShareGroups.class, shares);
        RecoveredOffsets recovered =
                new RecoveredOffsets(kernel.self(), kernel.metadata()::image, kernel.partitionLeaders());
        new GroupHandlers(kernel, coordinators, kernel.topicCreation(), shares, recovered, SourcePositions.of(context))
                .addTo(context.requests());
        context.addJob(Worker.of(
                "recovered-offsets", RecoveredOffsets.INTERVAL, () -> recovered.storeAll(coordinators.leading())));
        RepeatedOffsets repeated = new RepeatedOffsets(kernel.hosted(), clock);
        context.addJob(Worker.of(
                "repeated-offsets", RepeatedOffsets.INTERVAL, () -> repeated.afterTruncations(coordinators.leading())));
        OrderingChanges ordering = new OrderingChanges(
                kernel.caller(), shares, ConsumerTimes.from(settings), ShareSettings.from(settings));
        new GroupConfigHandlers(kernel, ordering, settings).addTo(context.requests());
        context.find(TransactionOutcomes.class).ifPresent(outcomes -> {
            HangingOffsets offsets = new HangingOffsets(coordinators, outcomes, System::nanoTime);
            context.addJob(Worker.of("hanging-offsets", HANGING_OFFSETS_INTERVAL, offsets::check));
        });
        ClusterCaller cluster = kernel.caller();
        PortableStates.of(context)
                .add(new OffsetState(
                        cluster, coordinators, PortableStates.of(context).gate(), recovered, budget));
        PortableStates.of(context)
                .add(new GroupConfigState(
                        cluster, ordering, ConsumerTimes.from(settings), ShareSettings.from(settings)));
        context.provide(GroupUsage.class, new Usage(coordinators, services.timeouts()));
    }

    private record Usage(CoordinatorRuntime<GroupCoordinator> coordinators, MemberTimeouts timeouts)
            implements GroupUsage {
        @Override
        public long memberTimeouts() {
            return timeouts.count();
        }

        @Override
        public Shortlist.Selection<DescribeUsage.Group> groups(long maxBytes) {
            return UsageReader.read(
                            coordinators.leading().stream()
                                    .map(GroupCoordinator::usage)
                                    .toList(),
                            maxBytes)
                    .join();
        }
    }
}
