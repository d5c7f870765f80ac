package io.gokafka.distribution.fleet;

import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The jobs that were produced, and each time that a worker ran one. Thread-safe. */
final class RunLog {
    /** Times are from {@link System#nanoTime}. */
    private record Run(Task task, String kind, int delivery, long start, long end, boolean isComplete) {}

    private final long origin = System.nanoTime();
    private final Map<Task, FleetQueue> produced = new HashMap<>();
    private final Map<Task, FleetQueue> unfinished = new HashMap<>();
    private final Set<Task> started = new HashSet<>();
    private final List<Run> runs = new ArrayList<>();

    synchronized void produced(FleetQueue queue, Task task) {
        produced.put(task, queue);
        unfinished.put(task, queue);
    }

    /** Does a job's work on the calling thread. */
    void run(Task task, String kind, int delivery) throws InterruptedException {
        long start = System.nanoTime();
        synchronized (this) {
            started.add(task);
        }
        Thread.sleep(task.duration());
        long end = System.nanoTime();
        synchronized (this) {
            runs.add(new Run(task, kind, delivery, start, end, true));
            unfinished.remove(task);
        }
    }

    /** Records that a worker had a job from {@code start} at the latest, and is about to be killed. */
    synchronized void killed(Task task, long start) {
        runs.add(new Run(task, "killed", 0, start, System.nanoTime(), false));
    }

    synchronized boolean hasStarted(Task task) {
        return started.contains(task);
    }

    synchronized List<Task> unfinished() {
        return List.copyOf(unfinished.keySet());
    }

    synchronized long unfinishedKeys(FleetQueue queue) {
        return unfinished.entrySet().stream()
                .filter(each -> each.getValue() == queue)
                .map(each -> each.getKey().key())
                .distinct()
                .count();
    }

    synchronized Map<String, Long> runsByKind() {
        return runs.stream().collect(Collectors.groupingBy(Run::kind, TreeMap::new, Collectors.counting()));
    }

    /** Describes each job that ran more than once. */
    synchronized List<String> repeats() {
        return runs.stream().collect(Collectors.groupingBy(Run::task)).values().stream()
                .filter(ofTask -> ofTask.size() > 1)
                .map(this::describe)
                .toList();
    }

    /** Describes each key of an ordered queue whose jobs overlapped, or started before the previous one was complete. */
    synchronized List<String> disorders() {
        return runs.stream()
                .filter(run -> produced.getOrDefault(run.task, FleetQueue.ORDERED).isOrdered)
                .sorted(Comparator.comparingLong(run -> run.start - origin))
                .collect(Collectors.groupingBy(run -> run.task.key()))
                .values()
                .stream()
                .filter(ofKey -> !isInOrder(ofKey))
                .map(this::describe)
                .toList();
    }

    private static boolean isInOrder(List<Run> ofKey) {
        int completed = -1;
        Run previous = null;
        for (Run run : ofKey) {
            int step = run.task.step();
            if (step > completed + 1
                    || (previous != null && (step < previous.task.step() || run.start - previous.end < 0))) {
                return false;
            }
            completed = run.isComplete ? step : completed;
            previous = run;
        }
        return true;
    }

    private String describe(List<Run> some) {
        return some.stream()
                .map(run -> "%s step %d, delivery %d to %s, from %s to %s"
                        .formatted(
                                run.task.key(),
                                run.task.step(),
                                run.delivery,
                                run.kind,
                                time(run.start),
                                time(run.end)))
                .collect(Collectors.joining("; ", "\n", ""));
    }

    /** Formats a {@link System#nanoTime} as the time of day, for comparison with the brokers' logs. */
    private static LocalTime time(long nanos) {
        return LocalTime.now(ZoneId.systemDefault())
                .minus(Duration.ofNanos(System.nanoTime() - nanos))
                .truncatedTo(ChronoUnit.MILLIS);
    }
}
