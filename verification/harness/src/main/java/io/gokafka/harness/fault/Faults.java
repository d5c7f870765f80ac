package io.gokafka.harness.fault;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All kinds of faults, by name.
 *
 * <ul>
 *   <li>processes: SIGKILL, SIGSTOP and SIGTERM of leaders, followers, coordinators, several or all brokers; rolling
 *       restarts
 *   <li>power: SIGKILL, after which a part of what was not synced is gone
 *   <li>network: brokers cut off, in both directions or one; flapping; lost packets; slow links
 *   <li>disks: full, slow, failing to sync; flipped bits, cut and missing files; lost logs; an empty disk
 *   <li>others: wall clocks that jump by up to a day; brokers that join and leave
 * </ul>
 */
public final class Faults {
    /** Names for several of them. */
    private static final List<String> GROUPS =
            List.of("all", "none", "process", "network", "disk", "cluster", "long", "mistakes");

    private Faults() {}

    /** Every kind but the {@link Mistakes}, which need a cluster without other faults. */
    public static List<Fault> all() {
        return Stream.of(
                        ProcessFaults.all(),
                        NetworkFaults.all(),
                        DiskFaults.all(),
                        ClusterFaults.all(),
                        LongFaults.all())
                .flatMap(List::stream)
                .toList();
    }

    /** Every kind that has a name. */
    public static List<Fault> withMistakes() {
        return Stream.concat(all().stream(), Mistakes.all().stream()).toList();
    }

    /** Whether a seed with all faults has two brokers down for long. */
    public static boolean isTurnOfTwoDown(long seed) {
        return Schedule.inTurn(seed, LongFaults.all()).name().equals(LongFaults.TWO_DOWN);
    }

    /**
     * Some kinds.
     *
     * @param names names of faults or groups of them, {@code all} or {@code none}, separated by commas; one with a minus before
     *     it is left out
     * @throws IllegalArgumentException that says which names there are
     */
    public static List<Fault> named(String names) {
        Set<Fault> chosen = new LinkedHashSet<>();
        for (String name : names.split(",", -1)) {
            String plain = name.strip();
            if (plain.startsWith("-")) {
                chosen.removeAll(group(plain.substring(1)));
            } else {
                chosen.addAll(group(plain));
            }
        }
        return new ArrayList<>(chosen);
    }

    private static List<Fault> group(String name) {
        return switch (name) {
            case "all" -> all();
            case "none" -> List.of();
            case "process" -> ProcessFaults.all();
            case "network" -> NetworkFaults.all();
            case "disk" -> DiskFaults.all();
            case "cluster" -> ClusterFaults.all();
            case "mistakes" -> Mistakes.all();
            case "long" -> LongFaults.all();
            default ->
                List.of(withMistakes().stream()
                        .filter(f -> f.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("no fault is called '" + name + "'; there are "
                                + String.join(", ", GROUPS) + ", "
                                + withMistakes().stream().map(Fault::name).collect(Collectors.joining(", ")))));
        };
    }
}
