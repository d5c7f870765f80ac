package io.gokafka.broker.offline;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What a stopped broker has, as far as a recovery decides by it. Holds no records and no secrets.
 *
 * @param clusterId the whole id of the cluster that has lost its majority
 * @param directory identifies the data directory
 * @param nonce random; two recoveries from copies of the same data get different cluster ids
 * @param highestTerm of all votes and entries, and of all leaders that the metadata names
 * @param metadataVoters by this broker's metadata
 * @param members the data directory of each member, by this broker's metadata
 * @param logs the readable logs that have an entry, the metadata's log among them
 */
record Survivor(
        String clusterId,
        BrokerId broker,
        UUID directory,
        UUID nonce,
        long highestTerm,
        List<BrokerId> metadataVoters,
        Map<BrokerId, UUID> members,
        Map<LogId, LogEnd> logs) {

    /**
     * Where a log ends.
     *
     * @param offset the offset after the last record
     * @param isBlank whether the replica has no vote: the replica was being filled, or has lost entries
     */
    record LogEnd(long term, long index, long offset, boolean isBlank) {
        /** Raft's order (section 5.4.1): the greatest log has every entry that one of the others knows to be committed. */
        static final Comparator<LogEnd> BY_AGE =
                Comparator.comparingLong(LogEnd::term).thenComparingLong(LogEnd::index);

        /** {@link #BY_AGE}, with a missing log as the least. */
        static int compare(Optional<LogEnd> one, Optional<LogEnd> other) {
            return Comparator.nullsFirst(BY_AGE).compare(one.orElse(null), other.orElse(null));
        }
    }

    Survivor {
        metadataVoters = List.copyOf(metadataVoters);
        members = Map.copyOf(members);
        logs = Map.copyOf(logs);
    }

    Optional<LogEnd> log(LogId id) {
        return Optional.ofNullable(logs.get(id));
    }
}
