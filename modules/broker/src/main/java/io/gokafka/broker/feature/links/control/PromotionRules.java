package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceLogs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** When a copy may be promoted, and what a promotion has lost. Pure. */
final class PromotionRules {
    private static final String FORCE = "; or force the promotion";

    private PromotionRules() {}

    /** What a promotion has to wait for here, whatever the source has. */
    static Optional<String> obstacleHere(Copy copy) {
        for (CopyStatus status : copy.partitions()) {
            if (status.state() == CopyStatus.State.STOPPED) {
                return Optional.of("partition " + status.partition() + " has stopped: " + status.problem());
            }
        }
        return copy.isComplete() ? Optional.empty() : Optional.of(leaderless(copy));
    }

    static String leaderless(Copy copy) {
        return "waits for the leaders of "
                + Refusals.plural(copy.partitionCount() - copy.partitions().size(), "partition");
    }

    /**
     * What a promotion has to wait for; empty when the copy has all of the source's records and no open transaction.
     *
     * @param source the bounds of the copy's partitions, read after the copy's ends
     */
    static Optional<String> obstacle(Copy copy, Map<TopicPartition, Outcome<SourceLogs.Bounds>> source) {
        Optional<String> here = obstacleHere(copy);
        if (here.isPresent()) {
            return here;
        }
        long lag = 0;
        List<Integer> open = new ArrayList<>();
        for (CopyStatus status : copy.partitions()) {
            SourceLogs.Bounds bounds;
            try {
                bounds = Objects.requireNonNull(source.get(copy.partition(status)))
                        .value();
            } catch (SourceException e) {
                return Optional.of(sourceFailure(e));
            }
            if (!copy.isOf(bounds.topicId()) || bounds.end() < status.end()) {
                return Optional.of("the source lacks records of partition " + status.partition()
                        + " that the copy has: wait for the source's leader" + FORCE);
            }
            if (status.state() == CopyStatus.State.FAILING) {
                return Optional.of("waits for partition " + status.partition() + ": " + status.problem());
            }
            if (status.sourceEnd().isEmpty()) {
                return Optional.of(
                        "waits until the leader of partition " + status.partition() + " has reached the source");
            }
            lag += sourceEnd(bounds, status) - status.end();
            if (status.hasOpenTransaction() || bounds.stableEnd() < bounds.end()) {
                open.add(status.partition());
            }
        }
        if (lag > 0) {
            return Optional.of(
                    "waits for " + Refusals.plural(lag, "offset") + " of the source; its producers must be stopped");
        }
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of("waits for the end of a transaction that is open at the source, in partition "
                        + Refusals.some(open));
    }

    /** The bounds of a topic with {@code delivery.delay.ms} end before the records that are not due. Only the copy's fetches tell of those. */
    private static long sourceEnd(SourceLogs.Bounds bounds, CopyStatus status) {
        return Math.max(bounds.end(), status.sourceEnd().orElse(0));
    }

    static String sourceFailure(RuntimeException failure) {
        return "waits for the source: " + Refusals.text(failure);
    }

    /** What is to be said of the groups when their offsets are copied for the last time. */
    static List<String> groupNotes(Copy copy, OffsetCopier.Report report) {
        List<String> notes = new ArrayList<>();
        Set<String> atSource = new TreeSet<>(report.busyAtSource().getOrDefault(copy.name(), Set.of()));
        if (!atSource.isEmpty()) {
            notes.add("Groups still had members at the source, and their later commits are not copied: "
                    + Refusals.some(atSource) + ".");
        }
        Set<String> here = new TreeSet<>(report.busyHere().getOrDefault(copy.name(), Set.of()));
        if (!here.isEmpty()) {
            notes.add("Groups had members here, and keep their own offsets: " + Refusals.some(here) + ".");
        }
        Set<String> ahead = new TreeSet<>(report.aheadHere().getOrDefault(copy.name(), Set.of()));
        if (!ahead.isEmpty()) {
            notes.add("Groups have read further here than at the source, and keep their own offsets: "
                    + Refusals.some(ahead) + ".");
        }
        if (!report.failures().isEmpty()) {
            notes.add(staleOffsets(report.failure()));
        }
        return notes;
    }

    static String staleOffsets(String why) {
        return "The groups' last offsets were not copied, so consumers may repeat records (" + why + ").";
    }

    /**
     * What a copy lacks, once all its partitions are promoted.
     *
     * @param source the bounds that the source has given since; a partition may be missing
     * @param isForced whether the source's ends are unknown unless the source has answered now
     */
    static List<String> losses(Copy copy, Map<TopicPartition, Outcome<SourceLogs.Bounds>> source, boolean isForced) {
        long lost = 0;
        boolean isExact = true;
        List<String> ranges = new ArrayList<>();
        for (CopyStatus status : copy.partitions()) {
            long end = status.sourceEnd().orElse(0);
            if (source.get(copy.partition(status))
                            instanceof Outcome.Answered<SourceLogs.Bounds>(SourceLogs.Bounds bounds)
                    && copy.isOf(bounds.topicId())) {
                end = sourceEnd(bounds, status);
            } else {
                isExact = false;
            }
            if (end > status.end()) {
                lost += end - status.end();
                ranges.add("partition " + status.partition() + " from " + status.end() + " to " + (end - 1));
            }
        }
        List<String> notes = new ArrayList<>();
        if (lost > 0) {
            notes.add("Lost: " + (isExact ? "" : "at least ") + Refusals.plural(lost, "offset")
                    + " that only the source has (" + Refusals.some(ranges) + ").");
        }
        if (!isExact && isForced) {
            notes.add("The source has not told its ends. Records that it took after the last contact are lost.");
        }
        long aborted = copy.partitions().stream()
                .filter(CopyStatus::hasOpenTransaction)
                .count();
        if (aborted > 0) {
            notes.add("Open transactions were aborted in " + Refusals.plural(aborted, "partition")
                    + ". Other partitions may have committed them.");
        }
        return notes;
    }
}
