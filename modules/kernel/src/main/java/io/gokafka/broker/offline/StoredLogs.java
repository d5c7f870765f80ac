package io.gokafka.broker.offline;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogInspection;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.Vote;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.decision.ForkedMetadata;
import io.gokafka.broker.offline.Survivor.LogEnd;
import io.gokafka.common.storage.SnapshotCheck;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * What a recovery finds in a stopped broker's storage. Reading it changes nothing.
 *
 * @param damaged the logs that cannot be opened, which are treated as missing
 */
record StoredLogs(Survivor survivor, StoredMetadata metadata, Set<LogId> damaged) {

    static StoredLogs read(Identity identity, StorageInspection storage) {
        StoredMetadata metadata = StoredMetadata.read(storage);
        ForkedMetadata.apply(metadata.state(), identity.clusterId(), identity.directory());
        ClusterImage image = metadata.state().view();
        Map<LogId, LogEnd> logs = new HashMap<>();
        Set<LogId> damaged = new TreeSet<>();
        long highestTerm = image.leaders().values().stream()
                .mapToLong(ClusterImage.Leader::term)
                .reduce(metadata.end().map(LogEnd::term).orElse(0L), Math::max);
        for (LogId id : storage.list()) {
            try (LogInspection log = storage.open(id)) {
                LogBounds bounds = log.bounds();
                Vote vote = log.vote();
                highestTerm = Math.max(highestTerm, Math.max(vote.term(), bounds.lastTerm()));
                if (SnapshotCheck.gap(bounds, log.snapshot()).isPresent()) {
                    damaged.add(id);
                } else if (bounds.lastIndex() > 0) {
                    logs.put(
                            id,
                            new LogEnd(
                                    bounds.lastTerm(),
                                    bounds.lastIndex(),
                                    bounds.endOffset(),
                                    vote.mayHaveForgotten()));
                }
            } catch (CorruptLogException _) {
                damaged.add(id);
            }
        }
        logs.remove(LogId.CLUSTER);
        metadata.end().ifPresent(end -> logs.put(LogId.CLUSTER, end));
        metadata.damage().ifPresent(_ -> damaged.add(LogId.CLUSTER));
        Map<BrokerId, UUID> members = new HashMap<>();
        image.brokers().forEach(member -> members.put(member.id(), member.directory()));
        Survivor survivor = new Survivor(
                identity.clusterId(),
                identity.broker(),
                identity.directory(),
                UUID.randomUUID(),
                highestTerm,
                metadata.voters(),
                members,
                logs);
        return new StoredLogs(survivor, metadata, damaged);
    }
}
