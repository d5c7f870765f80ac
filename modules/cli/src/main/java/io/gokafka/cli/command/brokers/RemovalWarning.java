package io.gokafka.cli.command.brokers;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The warning to show before a broker is removed. Pure. */
final class RemovalWarning {
    private RemovalWarning() {}

    static Optional<String> of(List<BrokerInfo> members, BrokerId leaving) {
        List<BrokerInfo> staying =
                members.stream().filter(each -> !each.id().equals(leaving)).toList();
        if (staying.size() == members.size()) {
            return Optional.empty();
        }
        String down = staying.stream()
                .filter(each -> !each.alive())
                .map(each -> each.id().value())
                .collect(Collectors.joining(", "));
        if (!down.isEmpty()) {
            return Optional.of(
                    "the removal may stall while brokers are down, because each partition must keep a majority; start or remove "
                            + down);
        }
        return staying.size() == 2
                ? Optional.of(
                        "only two brokers will remain, and both must be up for the cluster to work; add a third broker or shrink to one")
                : Optional.empty();
    }
}
