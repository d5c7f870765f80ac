package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.SequencedSet;

/**
 * The generations of the last few jobs that ended in a later generation than 1. A receipt for a finished job is a harmless repeat if its
 * generation ended the job, and is otherwise from before a redelivery. Most jobs end in generation 1 and need no memory. Not thread-safe.
 */
final class EndedJobs {
    static final int MAX_RANGES = 128;

    /** Oldest first. */
    private final SequencedSet<Range> ranges;

    EndedJobs(List<Range> stored) {
        ranges = new LinkedHashSet<>(stored);
    }

    /** Remembers a range if it ends its jobs. */
    void note(Range range) {
        if (range.stage() != Stage.AVAILABLE && range.generation() > 1) {
            ranges.add(new Range(
                    range.firstOffset(), range.lastOffset(), Stage.FINISHED, 0, 0, range.generation(), 0, ""));
            if (ranges.size() > MAX_RANGES) {
                ranges.removeFirst();
            }
        }
    }

    OptionalInt generationAt(long offset) {
        return ranges.stream()
                .filter(range -> range.firstOffset() <= offset && offset <= range.lastOffset())
                .mapToInt(Range::generation)
                .max();
    }

    int size() {
        return ranges.size();
    }

    List<Range> toList() {
        return List.copyOf(ranges);
    }
}
