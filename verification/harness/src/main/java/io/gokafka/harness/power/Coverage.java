package io.gokafka.harness.power;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Proves that compaction and rewrites have happened, and that cuts have interrupted both. For one thread.
 *
 * <p>A scenario prints the counts of this evidence, and fails without it:
 *
 * <ul>
 *   <li>A compaction has happened when a broker logged the end of a round, and a consumer found replaced records
 *       removed. A cut has interrupted a compaction when a killed broker had logged the beginning of a round, and not
 *       its end.
 *   <li>A rewrite of the shared log has happened when a file {@code N.moved} appeared. A cut has interrupted a rewrite
 *       when a killed broker had a file {@code N.moved.tmp}.
 * </ul>
 */
final class Coverage {
    private final boolean needsRewrites;
    private final List<BrokerWatch> watches;
    private int cuts;
    private int cutsInCompaction;
    private int cutsInRewrite;
    private int cutsWithDirectWrites;

    Coverage(boolean needsRewrites, List<BrokerWatch> watches) {
        this.needsRewrites = needsRewrites;
        this.watches = watches;
    }

    /** Counts a cut by what the dead brokers left unfinished, and returns that work. */
    List<Moment> countCut(Moment aim) throws IOException {
        for (BrokerWatch watch : watches) {
            watch.update();
        }
        List<Moment> interrupted = Stream.of(Moment.COMPACTION, Moment.REWRITE)
                .filter(_ -> aim != Moment.START) // a start may still have the unfinished copy of the cut before
                .filter(work -> watches.stream().anyMatch(watch -> watch.isAt(work)))
                .toList();
        cutsWithDirectWrites += watches.stream().anyMatch(BrokerWatch::usesDirectWrites) ? 1 : 0;
        watches.forEach(BrokerWatch::brokerDied);
        cuts++;
        cutsInCompaction += interrupted.contains(Moment.COMPACTION) ? 1 : 0;
        cutsInRewrite += interrupted.contains(Moment.REWRITE) ? 1 : 0;
        return interrupted;
    }

    int cuts() {
        return cuts;
    }

    /**
     * The work that has not yet been both finished and interrupted.
     *
     * @param compactedRecords how many replaced records a consumer has found removed
     */
    Optional<Moment> missing(long compactedRecords) {
        if (cutsInCompaction == 0 || compactions() == 0 || compactedRecords == 0) {
            return Optional.of(Moment.COMPACTION);
        }
        return needsRewrites && (cutsInRewrite == 0 || rewrites() == 0)
                ? Optional.of(Moment.REWRITE)
                : Optional.empty();
    }

    private int compactions() {
        return watches.stream().mapToInt(BrokerWatch::finishedCompactions).sum();
    }

    private int rewrites() {
        return watches.stream().mapToInt(BrokerWatch::finishedRewrites).sum();
    }

    String summary() {
        return "%d cuts, %d in a compaction, %d in a rewrite, %d with direct I/O; %d compactions and %d rewrites finished"
                .formatted(cuts, cutsInCompaction, cutsInRewrite, cutsWithDirectWrites, compactions(), rewrites());
    }
}
