package io.gokafka.simulation.check;

import io.gokafka.simulation.invariant.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** What clients have scheduled and received, and the rules for both. Times are true milliseconds since 1970. */
public final class ScheduleHistory {
    /** A record of the schedule topic. {@code value} is unique, and a cancellation has no due time. */
    public record Change(String key, String value, OptionalLong due) {}

    private record Answered(Change change, Transaction.Outcome outcome, long at) {}

    private final Map<String, List<Answered>> byKey = new LinkedHashMap<>();
    private final Map<String, Long> receivedAt = new HashMap<>();

    /** Notes the changes of one key in the order in which they can take effect. */
    public void answered(Change change, Transaction.Outcome outcome, long at) {
        byKey.computeIfAbsent(change.key(), _ -> new ArrayList<>()).add(new Answered(change, outcome, at));
    }

    /** A reader of committed records has got a value from the target. Throws a {@link Violation} for a repeat. */
    public void received(String value, long at) {
        if (receivedAt.put(value, at) != null) {
            throw new Violation(value + " is delivered twice");
        }
    }

    /** The values that readers have got. */
    public Set<String> received() {
        return Collections.unmodifiableSet(receivedAt.keySet());
    }

    /** Names a schedule that was acknowledged, was not replaced, and has not arrived. */
    public Optional<String> missing() {
        return byKey.values().stream()
                .flatMap(changes -> changes.reversed().stream()
                        .filter(each -> each.outcome() != Transaction.Outcome.NOT_COMMITTED)
                        .limit(1))
                .filter(last -> last.outcome() == Transaction.Outcome.COMMITTED
                        && last.change().due().isPresent()
                        && !receivedAt.containsKey(last.change().value()))
                .findFirst()
                .map(last -> last + " is not delivered");
    }

    /**
     * Throws a {@link Violation} for a record that has arrived too soon, or must not have arrived.
     *
     * @param clockError by how many milliseconds a broker may misjudge the cluster's time
     */
    public void check(long clockError) {
        Set<String> unexplained = new TreeSet<>(receivedAt.keySet());
        for (List<Answered> changes : byKey.values()) {
            for (int i = 0; i < changes.size(); i++) {
                if (unexplained.remove(changes.get(i).change().value())) {
                    checkDelivered(changes.get(i), changes.subList(i + 1, changes.size()), clockError);
                }
            }
        }
        if (!unexplained.isEmpty()) {
            throw new Violation("nobody has scheduled " + unexplained);
        }
    }

    private void checkDelivered(Answered schedule, List<Answered> later, long clockError) {
        long due = schedule.change().due().orElseThrow() - clockError;
        long at = Objects.requireNonNull(receivedAt.get(schedule.change().value()));
        if (schedule.outcome() == Transaction.Outcome.NOT_COMMITTED) {
            throw new Violation("the aborted " + schedule + " is delivered");
        }
        if (at < due) {
            throw new Violation(schedule + " is delivered " + (due - at) + " ms early");
        }
        for (Answered change : later) {
            if (change.outcome() == Transaction.Outcome.COMMITTED && change.at() < due) {
                throw new Violation(schedule + " is delivered in spite of " + change);
            }
        }
    }
}
