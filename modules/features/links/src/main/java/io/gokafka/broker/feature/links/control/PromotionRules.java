package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.transfer.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides when a mirror topic may be promoted, and what a promotion lost. Pure. */
final class PromotionRules {
    private static final String LOST = "Lost: ";
    private static final String FORCE = ", or force the promotion";

    /** What a promotion waits for. */
    record Wait(String why, boolean needsOperator) {
        static Wait passing(String why) {
            return new Wait(why, false);
        }
    }

    /** What the source has beyond the offsets at which a topic was promoted. */
    record MissingRecords(long offsets, String text) {}

    private PromotionRules() {}

    /** What a promotion must wait for on this cluster, regardless of the source. */
    static Optional<Wait> obstacleHere(MirrorTopic mirror) {
        for (CopyStatus status : mirror.partitions()) {
            if (status.state() == CopyStatus.State.STOPPED) {
                return Optional.of(
                        new Wait("partition " + status.partition() + " has stopped: " + status.problem(), true));
            }
        }
        return mirror.isComplete() ? Optional.empty() : Optional.of(Wait.passing(leaderless(mirror)));
    }

    static String leaderless(MirrorTopic mirror) {
        return "waits for the leaders of "
                + LinkErrors.plural(
                        mirror.partitionCount() - mirror.partitions().size(), "partition");
    }

    /**
     * What a promotion must wait for; empty if the mirror topic has all of the source's records and no open transaction.
     *
     * @param source the source's bounds, read after the mirror topic's end offsets
     */
    static Optional<Wait> obstacle(MirrorTopic mirror, Map<TopicPartition, Outcome<SourceLogs.Bounds>> source) {
        Optional<Wait> here = obstacleHere(mirror);
        if (here.isPresent()) {
            return here;
        }
        long lag = 0;
        List<Integer> open = new ArrayList<>();
        for (CopyStatus status : mirror.partitions()) {
            SourceLogs.Bounds bounds;
            try {
                bounds = Objects.requireNonNull(source.get(mirror.partition(status)))
                        .value();
            } catch (SourceException e) {
                return Optional.of(sourceFailure(e));
            }
            if (!mirror.isOf(bounds.topicId()) || bounds.end() < status.end()) {
                return passing("the source is missing records in partition " + status.partition()
                        + " that the mirror topic has: wait for the source's leader" + FORCE);
            }
            if (status.state() == CopyStatus.State.FAILING) {
                return passing("waits for partition " + status.partition() + ": " + status.problem());
            }
            if (status.sourceEnd().isEmpty()) {
                return passing("waits for the leader of partition " + status.partition() + " to connect to the source");
            }
            lag += sourceEnd(bounds, status) - status.end();
            if (status.hasOpenTransaction() || bounds.stableEnd() < bounds.end()) {
                open.add(status.partition());
            }
        }
        if (lag > 0) {
            return passing("waits for " + LinkErrors.plural(lag, "offset")
                    + " to be copied; producers at the source must be stopped");
        }
        return open.isEmpty()
                ? Optional.empty()
                : passing(
                        "waits for an open transaction to finish at the source, in partition " + LinkErrors.some(open));
    }

    private static Optional<Wait> passing(String why) {
        return Optional.of(Wait.passing(why));
    }

    /** The leader's last fetch may have seen a later end offset than these bounds have. */
    private static long sourceEnd(SourceLogs.Bounds bounds, CopyStatus status) {
        return Math.max(bounds.end(), status.sourceEnd().orElse(0));
    }

    static Wait sourceFailure(RuntimeException failure) {
        return new Wait(
                "waits for the source: " + LinkErrors.text(failure), failure instanceof SourceException.Refused);
    }

    /** What a promotion must wait for after the final copy of groups, queues, schemas, ACLs and quotas. */
    static Optional<Wait> obstacle(List<Finding> findings) {
        boolean needsOperator = findings.stream().anyMatch(Findings::needsOperator);
        return Findings.sentences(findings, needsOperator ? Findings::needsOperator : Findings::isMissing, 1).stream()
                .findFirst()
                .map(why -> new Wait("waits until this is resolved: " + why, needsOperator));
    }

    /** The findings to include in a topic's outcome. They are few, because the metadata stores them for every topic. */
    static List<String> notes(MirrorTopic mirror, List<Finding> findings) {
        return Stream.concat(
                        Findings.sentences(findings, finding -> finding.topic().equals(mirror.name()), 5).stream(),
                        Findings.sentences(
                                findings, finding -> finding.topic().isEmpty() && Findings.isMissing(finding), 2)
                                .stream())
                .toList();
    }

    static String staleOffsets(String why) {
        return "The latest group offsets were not copied, so consumers and workers may repeat records (" + why + ")."
                + " Groups with no copied offset fall back to auto.offset.reset.";
    }

    /**
     * What a mirror topic is missing once all its partitions are promoted.
     *
     * @param source the bounds that the source has reported since, possibly not for every partition
     * @param isForced whether the source's end offsets are unknown unless it has just responded
     */
    static List<String> losses(
            MirrorTopic mirror, Map<TopicPartition, Outcome<SourceLogs.Bounds>> source, boolean isForced) {
        long lost = 0;
        boolean isExact = true;
        List<String> ranges = new ArrayList<>();
        for (CopyStatus status : mirror.partitions()) {
            long end = status.sourceEnd().orElse(0);
            if (source.get(mirror.partition(status))
                            instanceof Outcome.Answered<SourceLogs.Bounds>(SourceLogs.Bounds bounds)
                    && mirror.isOf(bounds.topicId())) {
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
            notes.add(LOST + (isExact ? "" : "at least ") + LinkErrors.plural(lost, "offset")
                    + " present only at the source (" + LinkErrors.some(ranges) + ").");
        }
        if (!isExact && isForced) {
            notes.add(
                    "The source did not report its end offsets. Any records it accepted after the last contact are lost.");
        }
        long aborted = mirror.partitions().stream()
                .filter(CopyStatus::hasOpenTransaction)
                .count();
        if (aborted > 0) {
            notes.add("Open transactions were aborted in " + LinkErrors.plural(aborted, "partition")
                    + ". Other partitions may have committed them.");
        }
        return notes;
    }

    /** The source's current records that promoted topics are missing, by topic ID. A partition without a response counts as complete. */
    static Map<UUID, MissingRecords> lacks(
            ClusterImage image, List<MirrorTopic> promoted, Map<TopicPartition, Outcome<SourceLogs.Bounds>> source) {
        Map<UUID, MissingRecords> lacks = new HashMap<>();
        Map<String, List<TopicPartition>> byTopic =
                source.keySet().stream().sorted().collect(Collectors.groupingBy(TopicPartition::topic));
        for (MirrorTopic mirror : promoted) {
            long offsets = 0;
            List<String> ranges = new ArrayList<>();
            for (TopicPartition partition : byTopic.getOrDefault(mirror.name(), List.of())) {
                if (source.get(partition) instanceof Outcome.Answered<SourceLogs.Bounds>(SourceLogs.Bounds bounds)) {
                    long first = firstMissing(mirror, partition.partition(), bounds);
                    if (first < bounds.end()) {
                        offsets += bounds.end() - first;
                        ranges.add(
                                "partition " + partition.partition() + " from " + first + " to " + (bounds.end() - 1));
                    }
                }
            }
            if (offsets > 0) {
                lacks.put(
                        mirror.id(),
                        new MissingRecords(
                                offsets,
                                "The source now has " + LinkErrors.plural(offsets, "offset")
                                        + " missing from this topic ("
                                        + LinkErrors.some(ranges)
                                        + "). "
                                        + ScheduleMirrors.adviceOnLack(image, mirror.name())
                                                .orElse(
                                                        "Stop the producers at the source, and produce those records to this cluster.")));
            }
        }
        return lacks;
    }

    /** A partition is missing entirely if it was added after the promotion, or if the source has re-created its topic. */
    private static long firstMissing(MirrorTopic mirror, int partition, SourceLogs.Bounds source) {
        if (partition >= mirror.partitionCount() || !mirror.isOf(source.topicId())) {
            return source.start();
        }
        return mirror.partitions().stream()
                .filter(status -> status.partition() == partition)
                .mapToLong(status -> status.state() == CopyStatus.State.PROMOTED ? status.end() : source.start())
                .findFirst()
                .orElse(source.end());
    }

    /** Whether a topic's outcome mentions lost records. */
    static boolean namesLoss(String outcome) {
        return outcome.contains(LOST);
    }
}
