package io.gokafka.harness.downtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one set of clients has seen during a fault.
 *
 * @param waits the longest wait of each partition or group
 * @param failures how often each error has reached the application
 */
public record Downtime(Map<Role, List<Wait>> waits, Map<String, Integer> failures) {
    /** Empty when the role has done nothing. */
    public Optional<Wait> longest(Role role) {
        return waits.getOrDefault(role, List.of()).stream().max(Comparator.comparing(Wait::time));
    }

    /** A sentence for each error, and for each role that has waited too long or has done nothing. */
    public List<String> violations(Duration bound) {
        List<String> found = new ArrayList<>();
        failures.forEach((error, count) -> found.add(error + " (" + count + " times)"));
        for (Role role : Role.values()) {
            List<Wait> all = waits.getOrDefault(role, List.of());
            List<String> late = all.stream()
                    .filter(wait -> wait.time().compareTo(bound) > 0)
                    .sorted(Comparator.comparing(Wait::time).reversed())
                    .map(wait -> wait.subject() + " " + wait.seconds() + " s")
                    .toList();
            if (all.isEmpty()) {
                found.add("no " + role + " was measured");
            } else if (!late.isEmpty()) {
                found.add("a %s has waited longer than %d s for %s"
                        .formatted(role, bound.toSeconds(), String.join(", ", late)));
            }
        }
        return found;
    }

    /** The longest seconds of each {@link Role}, and the number of errors. */
    public String summary() {
        int errors = failures.values().stream().mapToInt(Integer::intValue).sum();
        return Stream.of(Role.values())
                        .map(role -> longest(role).map(Wait::seconds).orElse("-"))
                        .collect(Collectors.joining(" / "))
                + (errors == 0 ? "" : ", errors: " + errors);
    }
}
