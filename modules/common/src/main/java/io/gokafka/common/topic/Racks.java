package io.gokafka.common.topic;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks whether replicas are spread across as many racks as the cluster allows. Immutable. */
public final class Racks {
    private final Map<BrokerId, String> racks = new HashMap<>();
    private final long usable;

    /** Creates a checker for a cluster with these brokers. */
    public Racks(List<BrokerInfo> brokers) {
        brokers.forEach(broker -> broker.rack().ifPresent(rack -> racks.put(broker.id(), rack)));
        usable = brokers.stream()
                .filter(broker -> !broker.leaving())
                .flatMap(broker -> broker.rack().stream())
                .distinct()
                .count();
    }

    /** Whether a string is a valid rack name: 1 to 128 characters, none of them a control character. */
    public static boolean isName(String text) {
        return text.matches("\\P{C}{1,128}");
    }

    /** A human-readable warning if the replicas could span more racks. Empty otherwise, or if any replica's rack is unknown. */
    public Optional<String> problem(List<BrokerId> replicas) {
        if (usable < 2 || !racks.keySet().containsAll(replicas)) {
            return Optional.empty();
        }
        List<String> used = replicas.stream()
                .map(id -> racks.getOrDefault(id, ""))
                .distinct()
                .sorted()
                .toList();
        long possible = Math.min(usable, replicas.size());
        return used.size() >= possible
                ? Optional.empty()
                : Optional.of(
                        "its " + replicas.size() + " replicas are all in " + (used.size() == 1 ? "rack " : "racks ")
                                + String.join(" and ", used) + ", but could be spread across " + possible + " racks");
    }
}
