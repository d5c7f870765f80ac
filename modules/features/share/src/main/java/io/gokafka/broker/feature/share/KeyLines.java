package io.gokafka.broker.feature.share;

import io.gokafka.api.request.KeyWaits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * A partition's unfinished jobs, in one line per key. Only the first job in a line may be delivered. Consecutive offsets with the same key
 * share an entry, so a burst needs little memory. Pure. Not thread-safe.
 */
final class KeyLines {
    /** The offsets from {@code first} to {@code last}, both inclusive. */
    record Run(long first, long last) {}

    private static final class Line {
        private final OptionalLong key;

        /** The jobs behind the first job. */
        private final Deque<Run> waiting = new ArrayDeque<>(1);

        private long waitingJobs;

        Line(OptionalLong key) {
            this.key = key;
        }
    }

    private final Map<OptionalLong, Line> byKey = new HashMap<>();
    private final NavigableMap<Long, Line> byFirstJob = new TreeMap<>();
    private int runs;

    int lines() {
        return byFirstJob.size();
    }

    /** The number of lines and runs, as a measure of memory. */
    int entries() {
        return byFirstJob.size() + runs;
    }

    /**
     * Appends a job, and returns whether it is the first in its line.
     *
     * @param key the key's hash; a collision only makes two keys wait for each other. A job without a key gets its own line
     */
    boolean add(long offset, OptionalLong key) {
        Line line = byKey.get(key);
        if (line == null) {
            Line added = new Line(key);
            byFirstJob.put(offset, added);
            if (key.isPresent()) {
                byKey.put(key, added);
            }
            return true;
        }
        boolean continues = !line.waiting.isEmpty() && line.waiting.getLast().last == offset - 1;
        line.waiting.add(new Run(continues ? line.waiting.removeLast().first : offset, offset));
        line.waitingJobs++;
        runs += continues ? 0 : 1;
        return false;
    }

    /** Removes the lines' first jobs between two offsets, and returns the jobs that move to the front. */
    List<Long> finish(long first, long last) {
        Map<Long, Line> finished = byFirstJob.subMap(first, true, last, true);
        List<Line> lines = List.copyOf(finished.values());
        finished.clear();
        List<Long> successors = new ArrayList<>();
        for (Line line : lines) {
            if (line.waiting.isEmpty()) {
                byKey.remove(line.key);
            } else {
                long next = takeUpTo(line, line.waiting.getFirst().first).first;
                byFirstJob.put(next, line);
                successors.add(next);
            }
        }
        return successors;
    }

    /** Removes and returns the waiting jobs up to {@code last} in the lines whose first jobs lie between the two offsets. */
    List<Run> dropWaiting(long first, long last) {
        List<Run> dropped = new ArrayList<>();
        for (Line line : byFirstJob.subMap(first, true, last, true).values()) {
            while (!line.waiting.isEmpty() && line.waiting.getFirst().first <= last) {
                dropped.add(takeUpTo(line, last));
            }
        }
        return dropped;
    }

    private Run takeUpTo(Line line, long last) {
        Run run = line.waiting.removeFirst();
        if (run.last > last) {
            line.waiting.addFirst(new Run(last + 1, run.last));
        } else {
            runs--;
        }
        Run taken = new Run(run.first, Math.min(run.last, last));
        line.waitingJobs -= taken.last - taken.first + 1;
        return taken;
    }

    boolean has(OptionalLong key) {
        return byKey.containsKey(key);
    }

    /** Whether some line's first job lies between two offsets. */
    boolean hasFirstJobIn(long first, long last) {
        return !byFirstJob.subMap(first, true, last, true).isEmpty();
    }

    /**
     * When there is no room for more jobs, the partition is blocked if it has nothing to deliver, or if one key has over a quarter of all
     * entries. The line with the most entries then counts as the longest.
     */
    KeyWaits waits(boolean lacksRoom, boolean canDeliver) {
        long blocked =
                byFirstJob.values().stream().mapToLong(line -> line.waitingJobs).sum();
        boolean isStuck = lacksRoom && !canDeliver && !byFirstJob.isEmpty();
        if (blocked == 0 && !isStuck) {
            return new KeyWaits(0, 0, -1, false);
        }
        Map.Entry<Long, Line> maxRuns = longestBy(line -> line.waiting.size());
        boolean holdsUp =
                isStuck || (lacksRoom && 4 * maxRuns.getValue().waiting.size() > entries());
        Map.Entry<Long, Line> longest = holdsUp ? maxRuns : longestBy(line -> line.waitingJobs);
        return new KeyWaits(blocked, longest.getValue().waitingJobs, longest.getKey(), holdsUp);
    }

    private Map.Entry<Long, Line> longestBy(ToLongFunction<Line> length) {
        return Collections.max(byFirstJob.entrySet(), Map.Entry.comparingByValue(Comparator.comparingLong(length)));
    }
}
