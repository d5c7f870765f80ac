package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.SequencedSet;
import java.util.stream.Stream;

/**
 * The generations of the last few jobs that ended in a later generation than 1. A receipt for a finished job is a harmless repeat if its
 * generation ended the job, and is otherwise from before a redelivery. Most jobs end in generation 1 and need no memory, unless they are
 * among the offsets whose generations may have been forgotten. Not thread-safe.
 */
final class EndedJobs {
    static final int MAX_RANGES = 128;

    /** Oldest first. */
    private final SequencedSet<Range> ranges = new LinkedHashSet<>();

    /** The highest offset whose generation was forgotten, or -1. It is stored as a range of generation 0. */
    private long forgottenUpTo = -1;

    EndedJobs(List<Range> stored) {
        for (Range range : stored) {
            if (range.generation() == 0) {
                forgottenUpTo = range.lastOffset();
            } else {
                ranges.add(range);
            }
        }
    }

    /** Remembers a range if it ends its jobs. */
    void note(Range range) {
        int usual = range.firstOffset() <= forgottenUpTo ? 0 : 1;
        if (range.stage() == Stage.AVAILABLE || range.generation() <= usual) {
            return;
        }
        boolean continues = !ranges.isEmpty()
                && ranges.getLast().lastOffset() == range.firstOffset() - 1
                && ranges.getLast().generation() == range.generation();
        long first = continues ? ranges.removeLast().firstOffset() : range.firstOffset();
        ranges.add(ended(first, range.lastOffset(), range.generation()));
        if (ranges.size() > MAX_RANGES) {
            forgottenUpTo = Math.max(forgottenUpTo, ranges.removeFirst().lastOffset());
        }
    }

    private static Range ended(long first, long last, int generation) {
        return new Range(first, last, Stage.FINISHED, 0, 0, generation, 0, "");
    }

    /** The generation in which a job ended; empty if that is no longer known. */
    OptionalInt generationAt(long offset) {
        OptionalInt known = ranges.stream()
                .filter(range -> range.firstOffset() <= offset && offset <= range.lastOffset())
                .mapToInt(Range::generation)
                .max();
        return known.isPresent() || offset <= forgottenUpTo ? known : OptionalInt.of(1);
    }

    int size() {
        return ranges.size();
    }

    List<Range> toList() {
        return Stream.concat(
                        forgottenUpTo < 0 ? Stream.empty() : Stream.of(ended(0, forgottenUpTo, 0)), ranges.stream())
                .toList();
    }
}
