package io.gokafka.broker.feature.balance.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBalance.Mode;
import io.gokafka.broker.metadata.ClusterImage;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The state of rebalancing, repair and draining in the cluster metadata. Immutable.
 *
 * @param pins the pinned partition numbers by topic ID; no set is empty
 * @param drained the brokers in maintenance
 * @param lost the brokers whose partitions are being re-replicated elsewhere
 */
public record BalanceImage(Mode mode, Map<UUID, Set<Integer>> pins, Set<BrokerId> drained, Set<BrokerId> lost) {
    /** The state of a cluster that was created before automatic rebalancing existed. */
    public static final BalanceImage EMPTY = new BalanceImage(Mode.NOT_STARTED, Map.of(), Set.of(), Set.of());

    /** The balance state in a cluster image. Cheap. */
    public static BalanceImage of(ClusterImage image) {
        BalanceState.View own = image.part(BalanceState.View.class).orElse(BalanceState.View.EMPTY);
        return new BalanceImage(
                own.mode(),
                own.pins(),
                image.outOfService().drained(),
                image.outOfService().lost());
    }

    /** Whether rebalancing leaves a partition alone. */
    public boolean isPinned(UUID topic, int partition) {
        return pins.getOrDefault(topic, Set.of()).contains(partition);
    }
}
