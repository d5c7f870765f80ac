package io.gokafka.kit.schedule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What clients have scheduled and read, and the rules for both.
 *
 * <ul>
 *   <li>No record is delivered before its due time.
 *   <li>A move or a cancellation wins when it is acknowledged before the due time.
 *   <li>The last acknowledged schedule of each key is delivered.
 *   <li>A {@code read_committed} reader gets no record twice, no aborted schedule, and nothing unscheduled.
 * </ul>
 *
 * <p>Times are milliseconds since 1970. Safe for use by several threads.
 */
public final class ScheduleHistory {
    /** A record of the schedule topic. {@code value} is unique, and a cancellation has no due time. */
    public record Change(String key, String value, OptionalLong due) {}

    /** What the producer knows of a change. */
    public enum Answer {
        ACKNOWLEDGED,
        ABORTED,
        UNKNOWN
    }

    private record Answered(Change change, Answer answer, long at) {}

    private final Map<String, List<Answered>> byKey = new LinkedHashMap<>();
    private final Map<String, List<Long>> deliveries = new HashMap<>();

    /** Notes the changes of one key in the order in which they can take effect. */
    public synchronized void answered(Change change, Answer answer, long at) {
        byKey.computeIfAbsent(change.key(), _ -> new ArrayList<>()).add(new Answered(change, answer, at));
    }

    /** Notes a committed record of the target. */
    public synchronized void delivered(String value, long at) {
        deliveries.computeIfAbsent(value, _ -> new ArrayList<>()).add(at);
    }

    /** The schedules that are due by a time, were acknowledged, were not replaced, and have not arrived. */
    public synchronized List<Change> missing(long dueBy) {
        return byKey.values().stream()
                .flatMap(changes -> changes.reversed().stream()
                        .filter(each -> each.answer() != Answer.ABORTED)
                        .limit(1))
                .filter(last -> last.answer() == Answer.ACKNOWLEDGED)
                .map(Answered::change)
                .filter(last ->
                        last.due().stream().anyMatch(due -> due <= dueBy) && !deliveries.containsKey(last.value()))
                .toList();
    }

    /**
     * One line for each broken rule, except for {@link #missing} records.
     *
     * @param clockError by how many milliseconds a broker may misjudge the clients' time
     */
    public List<String> violations(long clockError) {
        return judge(OptionalLong.of(clockError));
    }

    /** For a run whose clocks jump: leaves out the two rules that compare times. */
    public List<String> violationsWithoutTimes() {
        return judge(OptionalLong.empty());
    }

    private synchronized List<String> judge(OptionalLong clockError) {
        List<String> found = new ArrayList<>();
        Map<String, List<Long>> unexplained = new TreeMap<>(deliveries);
        for (List<Answered> changes : byKey.values()) {
            for (int i = 0; i < changes.size(); i++) {
                Answered schedule = changes.get(i);
                List<Long> times = unexplained.remove(schedule.change().value());
                if (times != null) {
                    fault(schedule, times, changes.subList(i + 1, changes.size()), clockError)
                            .ifPresent(fault -> found.add(schedule + " is delivered " + fault));
                }
            }
        }
        unexplained.keySet().forEach(value -> found.add("nobody has scheduled " + value));
        return found;
    }

    private static Optional<String> fault(
            Answered schedule, List<Long> times, List<Answered> later, OptionalLong clockError) {
        if (times.size() > 1) {
            return Optional.of(times.size() + " times");
        }
        if (schedule.answer() == Answer.ABORTED) {
            return Optional.of("in spite of its abort");
        }
        if (clockError.isEmpty()) {
            return Optional.empty();
        }
        long due = schedule.change().due().orElseThrow() - clockError.getAsLong();
        if (times.getFirst() < due) {
            return Optional.of((due - times.getFirst()) + " ms early");
        }
        return later.stream()
                .filter(change -> change.answer() == Answer.ACKNOWLEDGED && change.at() < due)
                .findFirst()
                .map(change -> "in spite of the later " + change);
    }

    /** The delivered values, sorted, and with their repeats. */
    public synchronized List<String> deliveredValues() {
        return deliveries.entrySet().stream()
                .flatMap(each -> each.getValue().stream().map(_ -> each.getKey()))
                .sorted()
                .toList();
    }

    @Override
    public synchronized String toString() {
        return "schedules: " + byKey.size() + " keys, changes "
                + byKey.values().stream()
                        .flatMap(List::stream)
                        .collect(Collectors.groupingBy(Answered::answer, TreeMap::new, Collectors.counting()))
                + ", " + deliveries.size() + " delivered";
    }
}
