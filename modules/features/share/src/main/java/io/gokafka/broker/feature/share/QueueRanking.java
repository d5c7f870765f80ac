package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ShareState;
import io.gokafka.broker.feature.contract.Shortlist;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Selects the share groups whose statistics fit in a budget: first those with pending dead letters, then those with the most recent
 * progress. Stored states have no timestamp, so progress is a difference between two rounds. Thread-safe.
 */
final class QueueRanking {
    private static final int GROUP_BYTES = 1000;

    /** More than the size of the statistics, because the partition's leader reads a record for each state. */
    private static final int STATE_BYTES = 1000;

    private record Progress(long offsets, long round) {}

    private record Candidate(String group, List<ShareState> states, long lastUse) {
        long bytes() {
            return GROUP_BYTES + (long) states.size() * (STATE_BYTES + group.length());
        }
    }

    private final AtomicLong rounds = new AtomicLong();
    private volatile Map<String, Progress> known = Map.of();

    Round begin(long maxBytes) {
        return new Round(maxBytes);
    }

    /** One pass over all groups. Single-threaded. */
    final class Round {
        private final long number = rounds.incrementAndGet();
        private final Map<String, Progress> seen = new HashMap<>();
        private final Shortlist<Candidate> best;

        private Round(long maxBytes) {
            best = new Shortlist<>(
                    maxBytes,
                    Candidate::bytes,
                    Comparator.comparingLong(Candidate::lastUse).reversed().thenComparing(Candidate::group));
        }

        /** Adds all states of some groups. */
        void offer(List<ShareState> states) {
            states.stream()
                    .collect(Collectors.groupingBy(state -> state.key().group()))
                    .forEach(this::offerGroup);
        }

        private void offerGroup(String group, List<ShareState> states) {
            long offsets = states.stream()
                    .mapToLong(state -> state.startOffset() + state.endOffset() + state.retried())
                    .sum();
            Progress before = known.get(group);
            Progress now = before != null && before.offsets() == offsets ? before : new Progress(offsets, number);
            seen.put(group, now);
            boolean hasDeadLetters = states.stream().anyMatch(state -> QueueMeter.deadPending(state) > 0);
            best.offer(new Candidate(group, states, hasDeadLetters ? Long.MAX_VALUE : now.round()));
        }

        /** The states of the selected groups, and the number of the others. Groups that were not offered are forgotten. */
        Shortlist.Selection<ShareState> finish() {
            known = seen;
            Shortlist.Selection<Candidate> chosen = best.selection();
            return new Shortlist.Selection<>(
                    chosen.items().stream()
                            .flatMap(each -> each.states().stream())
                            .toList(),
                    chosen.omitted());
        }
    }
}
