package io.gokafka.broker.partition;

import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.TermStart;
import io.gokafka.broker.tier.TierList;
import io.gokafka.common.request.DescribeLeaders;
import io.gokafka.common.storage.EntryRun;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the unclean elections and cluster recoveries in a log, which show up as gaps between its terms. */
public final class Recoveries {
    private Recoveries() {}

    /** The recoveries of a whole partition, with its tiered part, oldest first. */
    public static List<DescribeLeaders.Recovery> of(LocalPartition partition) {
        // Read the log first: a recovery is added to the tier list before its entry is dropped from the log.
        List<DescribeLeaders.Recovery> stored = in(partition.replica().log());
        return Stream.concat(tierOf(partition).recoveries().stream(), stored.stream())
                .distinct()
                .toList();
    }

    /** The term at the log start offset. Recoveries before that term can no longer be detected. */
    public static long termAtStart(LocalPartition partition) {
        TierList tier = tierOf(partition);
        PartitionLog log = partition.replica().log();
        return tier.localStart() > tier.start()
                ? tier.termAt(tier.start())
                : log.termAt(log.bounds().firstIndex() - 1);
    }

    private static TierList tierOf(LocalPartition partition) {
        return partition instanceof Partition ordinary ? ordinary.tier().list() : TierList.NONE;
    }

    /** The recoveries in a log, oldest first. Reads one entry for each recovery. */
    public static List<DescribeLeaders.Recovery> in(PartitionLog log) {
        List<DescribeLeaders.Recovery> found = new ArrayList<>();
        for (TermStart start : log.terms()) {
            long before = log.termAt(start.index() - 1);
            if (before >= 0 && ReplicaGroup.wasLedAloneBetween(before, start.term())) {
                EntryRun.read(log, start.index(), start.index(), 1)
                        .batches()
                        .forEach(first -> found.add(
                                new DescribeLeaders.Recovery(start.term(), start.offset(), first.maxTimestamp())));
            }
        }
        return found;
    }
}
