package io.gokafka.broker.feature.transaction;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.coordinator.ImageTopics;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.partition.TransactionCheck;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.request.ClusterDirectory;
import java.util.function.BooleanSupplier;

/**
 * What a broker has for transactions, besides their partitions.
 *
 * @param coordinators finds the coordinators of producers
 * @param markers writes the ends of transactions into partitions
 * @param check asks coordinators for partitions and groups
 * @param services what the coordinators here need
 */
public record TransactionParts(
        CoordinatorRuntime<TransactionCoordinator> coordinators,
        MarkerDelivery markers,
        TransactionCheck check,
        TransactionServices services) {
    /** Puts them together. */
    public static TransactionParts of(
            BrokerId self,
            ClusterMetadata metadata,
            HostedPartitions hosted,
            ClusterDirectory directory,
            Peers peers,
            TransactionSettings settings,
            CoordinatorClock clock,
            BooleanSupplier isServing) {
        MarkerDelivery markers = new MarkerDelivery(self, hosted, metadata::image, directory::leader, peers);
        TransactionServices services = new TransactionServices(
                settings,
                new ImageTopics(metadata::latest),
                clock,
                () -> metadata.image().level(),
                new MarkerSender(markers));
        CoordinatorRuntime<TransactionCoordinator> coordinators =
                new CoordinatorRuntime<>(services.coordinatorType(), metadata, hosted, directory, isServing);
        return new TransactionParts(
                coordinators, markers, new TransactionQuestions(self, coordinators, peers), services);
    }
}
