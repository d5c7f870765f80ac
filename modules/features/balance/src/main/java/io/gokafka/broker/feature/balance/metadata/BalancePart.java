package io.gokafka.broker.feature.balance.metadata;

import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.MetadataPart;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Balance state in the cluster metadata. */
public final class BalancePart implements MetadataPart {
    @Override
    public Optional<State> newState() {
        return Optional.of(new BalanceState());
    }

    /** Pins manually placed partitions in the same batch as their placement, so the balancer never sees them unpinned. */
    @Override
    public List<ClusterRecord> onPlacement(ClusterImage image, UUID topic, List<Integer> partitions) {
        BalanceImage balance = BalanceImage.of(image);
        List<Integer> unpinned = partitions.stream()
                .filter(partition -> !balance.isPinned(topic, partition))
                .toList();
        return unpinned.isEmpty() ? List.of() : List.of(new BalanceRecord.PinsSet(topic, unpinned, true));
    }
}
