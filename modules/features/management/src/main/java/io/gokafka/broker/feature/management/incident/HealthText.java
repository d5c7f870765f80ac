package io.gokafka.broker.feature.management.incident;

import io.gokafka.api.consensus.ClusterHealth;
import io.gokafka.api.consensus.ClusterHealth.Suspicion;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Names the broken links and the suspect brokers, with the remedies. Pure. */
public final class HealthText {
    private HealthText() {}

    /** One line for each fault. */
    public static List<String> lines(ClusterHealth health) {
        List<String> lines = new ArrayList<>();
        health.brokenLinks()
                .forEach(
                        link -> lines.add(
                                "The link between brokers " + link.one() + " and " + link.other()
                                        + " is broken, although both brokers run. Check the route, the firewall and the MTU between their raft addresses."));
        new TreeMap<>(health.suspects())
                .forEach((broker, reason) -> lines.add("Broker " + broker
                        + (reason == Suspicion.INDEX_REBUILD
                                ? " is suspect: "
                                : " is suspect until it has been well for a while: ")
                        + explain(reason)));
        return lines;
    }

    private static String explain(Suspicion reason) {
        return switch (reason) {
            case BROKEN_LINK -> "a link to another broker broke. Check the network.";
            case SLOW_DISK ->
                "its disk was slow, while the other disks were quick. Check the volume and its I/O limit.";
            case INDEX_REBUILD ->
                "the broker rebuilds its index, and cannot read older records yet. Wait for the end of the rebuild.";
            case DROP_OUTS -> "the broker dropped out repeatedly. Check its log, its host and its network.";
            case FREEZES -> "the broker froze repeatedly. Check its heap, its CPU limit and swapping.";
            case FAILED_HANDOVERS ->
                "the broker repeatedly failed to take over leadership. Check its disk and its load.";
        };
    }
}
