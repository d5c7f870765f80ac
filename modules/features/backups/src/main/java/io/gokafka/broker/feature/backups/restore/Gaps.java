package io.gokafka.broker.feature.backups.restore;

import io.gokafka.broker.feature.backups.metadata.SkippedOffsets;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.common.request.DescribeRestoredLogs;
import java.util.List;
import java.util.Optional;

/** Tracks and describes the offsets that a restore skips. Pure. */
final class Gaps {
    /**
     * Beyond this many ranges, a partition's next gap is merged into its last range, because all ranges must fit in one metadata record.
     */
    static final int MAX_RANGES = 1_000;

    private Gaps() {}

    /** Whether the ranges already cover a gap. */
    static boolean covers(List<SkippedOffsets> ranges, PartitionKey partition, DescribeRestoredLogs.Gap gap) {
        return ranges.stream()
                .anyMatch(range ->
                        range.partition().equals(partition) && range.from() <= gap.from() && gap.end() <= range.end());
    }

    /** Adds a gap. A new leader may report the same gap again, possibly with different bounds. */
    static void add(List<SkippedOffsets> ranges, PartitionKey partition, DescribeRestoredLogs.Gap gap) {
        if (covers(ranges, partition, gap)) {
            return;
        }
        Optional<SkippedOffsets> joined = ranges.reversed().stream()
                .filter(range -> range.partition().equals(partition))
                .findFirst()
                .filter(last -> last.from() <= gap.from() && (gap.from() <= last.end() || ranges.size() >= MAX_RANGES));
        joined.ifPresent(ranges::remove);
        SkippedOffsets last = joined.orElse(new SkippedOffsets(partition, gap.from(), gap.from(), 0, 0));
        ranges.add(new SkippedOffsets(
                partition,
                last.from(),
                gap.end(),
                last.count() + gap.end() - Math.max(last.end(), gap.from()),
                last.abortedTransactions() + (gap.from() < last.end() ? 0 : gap.openTransactions())));
    }

    /** Adds a note about a range, and about what else its objects may have contained. */
    static void note(RestorePlan plan, Manifest.Topic topic, SkippedOffsets range, Notes notes) {
        String partition = plan.nameOf(topic) + "-" + range.partition().partition();
        notes.add(
                "Records lost because of missing or damaged objects",
                partition + " at " + (range.count() < range.end() - range.from() ? range.count() + " of the " : "")
                        + offsets(range.from(), range.end()));
        if (range.abortedTransactions() > 0) {
            notes.add(
                    "Open transactions aborted because their outcome may be among the lost records",
                    range.abortedTransactions() + " in " + partition + " at offset " + range.from());
        }
        if (plan.isCompacted(topic)) {
            notes.add(
                    "These compacted topics may have lost tombstones or newer values, so deleted keys and old values may reappear",
                    plan.nameOf(topic));
        }
    }

    /** Why a restore without {@code --skip-missing} stops. {@code object} is empty when the backup lists no object for the offsets. */
    static String refusal(Archive archive, Optional<LogObject> object, long from, long end) {
        return offsets(from, end) + " cannot be restored because "
                + object.map(lost -> "object " + lost.key() + " in " + archive.url()
                                + " is missing or damaged. Replace it with an intact copy")
                        .orElse("the backup has no object for that range. Use another backup");
    }

    static String offsets(long from, long end) {
        return end - from == 1 ? "offset " + from : "offsets " + from + " to " + (end - 1);
    }
}
