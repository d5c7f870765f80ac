package io.gokafka.broker.feature.balance;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.broker.feature.balance.metadata.BalanceImage;
import io.gokafka.broker.feature.balance.plan.Layout;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The metadata leader's view of the brokers, and what it means for rebalancing and repair. A plan is valid only while this is unchanged.
 * Pure.
 *
 * @param overdue the brokers that have been down for {@code repair-after}, but are not yet marked as lost
 */
record Members(List<BrokerInfo> brokers, BalanceImage balance, Set<BrokerId> overdue) {
    static final Members NONE = new Members(List.of(), BalanceImage.EMPTY, Set.of());

    /** Repair proceeds with up to one broker in four down, but always with one and never with more than three. */
    private static final int ONE_IN = 4;

    private static final int MAX_DOWN = 3;
    private static final int ENOUGH_RACKS = 3;

    /** The reachable brokers. */
    List<BrokerId> alive() {
        return ids(BrokerInfo::alive);
    }

    /** The brokers that are down and may return soon. */
    List<BrokerId> down() {
        return ids(broker -> counts(broker) && !broker.alive());
    }

    /** The lost brokers that are reachable again. */
    List<BrokerId> returned() {
        return ids(broker -> broker.alive() && balance.lost().contains(broker.id()));
    }

    /** The brokers whose partitions are due to be re-replicated elsewhere. */
    List<BrokerId> toRepair() {
        return ids(broker -> !broker.alive()
                && !broker.leaving()
                && !balance.drained().contains(broker.id())
                && (balance.lost().contains(broker.id()) || overdue.contains(broker.id())));
    }

    /** What a plan may do with a broker. */
    Layout.State state(BrokerInfo broker) {
        if (broker.alive() && !broker.leaving() && !balance.drained().contains(broker.id())) {
            return Layout.State.UP;
        }
        return toRepair().contains(broker.id()) && repairObstacle().isEmpty() ? Layout.State.LOST : Layout.State.AWAY;
    }

    /**
     * Why no repair may start. Brokers that fail together usually share a cause, such as power or the network, and return together. Copying
     * their data would load the remaining brokers just when they are needed most.
     */
    Optional<String> repairObstacle() {
        List<BrokerInfo> counted = brokers.stream().filter(this::counts).toList();
        List<BrokerId> down = down();
        if (down.size() > Math.clamp(counted.size() / ONE_IN, 1, MAX_DOWN)) {
            return Optional.of(down.size() + " of " + counted.size() + " brokers are down at once");
        }
        Map<String, List<BrokerInfo>> racks = counted.stream()
                .filter(broker -> broker.rack().isPresent())
                .collect(Collectors.groupingBy(
                        broker -> broker.rack().orElseThrow(), TreeMap::new, Collectors.toList()));
        // When many brokers each have their own rack, losing a rack is just losing one broker.
        boolean hasRacksToSpare = racks.size() > ENOUGH_RACKS;
        return racks.entrySet().stream()
                .filter(rack -> rack.getValue().stream().noneMatch(BrokerInfo::alive))
                .filter(rack -> rack.getValue().size() > 1 || !hasRacksToSpare)
                .findFirst()
                .map(rack -> "all brokers in rack " + rack.getKey() + " are down");
    }

    /** Lost and departing brokers do not count toward the cluster's size. */
    private boolean counts(BrokerInfo broker) {
        return !broker.leaving() && (broker.alive() || !balance.lost().contains(broker.id()));
    }

    private List<BrokerId> ids(Predicate<BrokerInfo> wanted) {
        return brokers.stream().filter(wanted).map(BrokerInfo::id).toList();
    }
}
