package io.gokafka.broker.feature.transaction;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.config.TopicKeys;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorInstallation;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.coordinator.ImageTopics;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.feature.contract.TransactionOutcomes;
import io.gokafka.broker.limit.StateLimit;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.metadata.decision.RecoveredMetadata;
import io.gokafka.broker.partition.write.TransactionCheck;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.thread.Worker;
import io.gokafka.common.memory.MemoryAccount;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * Transaction coordinators and marker delivery. A partition's own transaction state is in the kernel: markers, open transactions and the
 * last stable offset.
 *
 * @param clocks provides the coordinators' clock
 */
public record TransactionFeature(Function<Kernel, CoordinatorClock> clocks) implements BrokerFeature {
    private static final Duration HANGING_INTERVAL = Duration.ofMinutes(1);
    private static final StateLimit.Kind IDS = new StateLimit.Kind(
            "transactional-ids",
            "transactional IDs",
            "Have each application reuse its transactional.id, or lower transactional-id-expiration.");

    /** Uses the broker's clock. */
    public TransactionFeature() {
        this(CoordinatorClock::of);
    }

    /** Uses a clock that is independent of the broker. */
    public TransactionFeature(CoordinatorClock clock) {
        this(_ -> clock);
    }

    @Override
    public int order() {
        return 30;
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return TransactionSettings.KEYS;
    }

    @Override
    public void addRules(FeatureRules rules) {
        TransactionRules.addTo(rules);
    }

    @Override
    public FeatureState state() {
        return new FeatureState(
                List.of(),
                List.of("Transactional IDs are not copied. Restart each producer with this cluster's address."));
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        TransactionSettings own = TransactionSettings.from(settings);
        return context -> install(context, own, settings.get(TopicKeys.TRANSACTIONS_TOPIC_PARTITIONS));
    }

    private void install(FeatureContext context, TransactionSettings settings, int partitions) {
        Kernel kernel = context.kernel();
        CoordinatorClock clock = clocks.apply(kernel);
        MetadataAccess metadata = kernel.metadata();
        MarkerDelivery markers = new MarkerDelivery(
                kernel.self(), kernel.hosted(), metadata::image, kernel.directory()::leader, kernel.peers());
        LongPredicate isFromBeforeRecovery = id -> RecoveredMetadata.isFromBeforeRecovery(id, metadata.image());
        TransactionServices services = new TransactionServices(
                settings, new ImageTopics(metadata::latest), clock, new MarkerSender(markers), isFromBeforeRecovery);
        StateBudget budget = StateBudget.install(
                context, TransactionsState.TOPIC, ResourceType.TRANSACTIONAL_ID, IDS, MemoryAccount.HEAP.partOfHeap(8));
        CoordinatorRuntime<TransactionCoordinator> coordinators = CoordinatorInstallation.install(
                context, services.coordinatorType(budget), partitions, FeatureLevel.BASE);
        new TransactionHandlers(kernel, coordinators, markers).addTo(context.requests());

        KnownTransactions known = new KnownTransactions(metadata::image, kernel.peers());
        HangingTransactions hanging = new HangingTransactions(
                kernel.hosted(), known, settings.maxTimeout(), isFromBeforeRecovery, System::nanoTime);
        boolean isRecovered =
                ClusterGeneration.of(kernel.directory().clusterId()).isRecovered();
        Duration interval = isRecovered ? HangingTransactions.AFTER_RECOVERY : HANGING_INTERVAL;
        context.addJob(Worker.of("hanging-transactions", interval, hanging::look));
        context.provide(TransactionCheck.class, new TransactionVerifier(kernel.self(), coordinators, kernel.peers()));
        context.provide(TransactionOutcomes.class, known);
    }
}
