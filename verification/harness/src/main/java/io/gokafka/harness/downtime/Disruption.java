package io.gokafka.harness.downtime;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The faults during which clients must keep working. Each fault hits one broker or one link, so every partition keeps a majority. The bounds
 * leave room for a busy machine.
 */
public enum Disruption {
    SILENT_HOST(8, "a host goes silent for the other brokers, and refuses clients"),
    SILENT_FOR_CLIENTS(15, "a host goes silent for clients too"),
    CUT_OFF(10, "a running broker reaches only clients"),
    BROKEN_LINK(10, "one link breaks in both directions"),
    ONE_WAY_LINK(10, "one link breaks in one direction"),
    MTU_BLACK_HOLE(10, "one link drops packets above 1,400 bytes"),
    THIRD_FREEZE(3, "a broker freezes for the third time, for 5 s in every 20 s"),
    SLOW_DRAIN(8, "a broker with syncs of 2 s is drained"),
    PLANNED_WORK(5, "300 partitions: a removal, a rolling restart and a drain");

    /** A request's timeout of 30 s, and then up to 12 s for a new connection to the silent host. */
    private static final Duration DEFAULT_CLIENT_TIMEOUTS = Duration.ofSeconds(42);

    private final Duration bound;
    private final String description;

    Disruption(int boundSeconds, String description) {
        this.bound = Duration.ofSeconds(boundSeconds);
        this.description = description;
    }

    /**
     * Parses names or {@code all}, separated by commas. A minus before a name leaves that fault out.
     *
     * @throws IllegalArgumentException when a name is unknown, or no fault remains
     */
    public static Set<Disruption> named(String names) {
        Set<Disruption> chosen = EnumSet.noneOf(Disruption.class);
        for (String word : names.split(",", -1)) {
            String name = word.strip();
            if (name.startsWith("-")) {
                chosen.removeAll(matching(name.substring(1)));
            } else {
                chosen.addAll(matching(name));
            }
        }
        if (chosen.isEmpty()) {
            throw new IllegalArgumentException("'" + names + "' leaves no fault");
        }
        return chosen;
    }

    private static List<Disruption> matching(String name) {
        List<Disruption> found = Stream.of(values())
                .filter(each -> name.equals("all") || name.equals(each.toString()))
                .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException(
                    "there is no fault '" + name + "'; the faults of downtime are " + List.of(values()));
        }
        return found;
    }

    /** A line for each fault. */
    public static String list() {
        return Stream.of(values())
                .map(each -> "%-22s %s%n".formatted(each, each.description))
                .collect(Collectors.joining());
    }

    public String description() {
        return description;
    }

    /** The longest wait that the attack accepts. */
    public Duration bound(Timeouts timeouts) {
        return this == SILENT_FOR_CLIENTS && timeouts == Timeouts.DEFAULT ? bound.plus(DEFAULT_CLIENT_TIMEOUTS) : bound;
    }

    /** Whether a broker keeps its clients' connections open while the network fails. A client's own timeout may then set the wait. */
    public boolean mayLeaveRequestsUnanswered() {
        return switch (this) {
            case SILENT_FOR_CLIENTS, CUT_OFF, BROKEN_LINK, ONE_WAY_LINK, MTU_BLACK_HOLE -> true;
            case SILENT_HOST, THIRD_FREEZE, SLOW_DRAIN, PLANNED_WORK -> false;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
