package io.gokafka.broker.partition;

import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.request.DescribeLeaders;
import io.gokafka.api.storage.EntryRun;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.TermStart;
import java.util.ArrayList;
import java.util.List;

/** Finds the unclean elections and the recoveries of the cluster in a log, by the gaps between its terms. */
public final class Recoveries {
    private Recoveries() {}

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
