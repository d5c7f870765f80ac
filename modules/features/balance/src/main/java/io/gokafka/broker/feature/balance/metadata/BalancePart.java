package io.gokafka.broker.feature.balance.metadata;

import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.MetadataPart;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The part of the cluster's metadata that balance has. */
public final class BalancePart implements MetadataPart {
    @Override
    public Optional<State> newState() {
        return Optional.of(new BalanceState());
    }

    /** Pins the partitions in the batch of their placement, so balance never sees such a partition unpinned. */
    @Override
    public List<ClusterRecord> onPlacement(ClusterImage image, UUID topic, List<Integer> partitions) {
        BalanceImage balance = BalanceImage.of(image);
        List<Integer> unpinned = partitions.stream()
                .filter(partition -> !balance.isPinned(topic, partition))
                .toList();
        return unpinned.isEmpty() ? List.of() : List.of(new BalanceRecord.PinsSet(topic, unpinned, true));
    }
}
