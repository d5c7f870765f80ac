package io.gokafka.broker.offline;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The state of a stopped broker that a recovery bases its decisions on. Contains no records or secrets.
 *
 * @param clusterId the full ID of the cluster that lost its majority
 * @param directory identifies the data directory
 * @param nonce a random value, so that two recoveries from copies of the same data get different cluster IDs
 * @param highestTerm the highest term of any vote, entry or leader listed in the metadata
 * @param metadataVoters the voters, according to this broker's metadata
 * @param members each member's data directory, according to this broker's metadata
 * @param logs the readable logs that have at least one entry, including the metadata log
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
     * @param isBlank whether the replica was still catching up or may have lost entries
     */
    record LogEnd(long term, long index, long offset, boolean isBlank) {
        /** Raft's ordering (section 5.4.1): the greatest log has every entry that any of the others knows to be committed. */
        static final Comparator<LogEnd> BY_AGE =
                Comparator.comparingLong(LogEnd::term).thenComparingLong(LogEnd::index);

        /** Compares with {@link #BY_AGE}, ordering a missing log first. */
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
