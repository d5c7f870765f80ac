package io.gokafka.broker.metadata.decision;

import io.gokafka.api.HostPort;
import io.gokafka.api.record.Record;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.dynamic.BrokerConfigs;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecordCodec;
import io.gokafka.broker.metadata.ClusterSecret;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.state.StateRecord;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Detaches a forked cluster's metadata from the original by replacing its directory ids and secret, and clearing its addresses and name.
 */
public final class ForkedMetadata {
    private ForkedMetadata() {}

    /**
     * The records to append when the fork's first broker joins. Empty if the directory is not a copy of a member's, or they are already
     * applied.
     */
    static List<ClusterRecord> changes(
            ClusterImage image, String clusterId, UUID directory, Map<String, HostPort> endpoints) {
        List<BrokerRegistered> copies = image.brokers().stream()
                .map(member -> {
                    UUID copy = ClusterGeneration.directoryInFork(clusterId, member.directory());
                    return new BrokerRegistered(
                            member.id(),
                            member.number(),
                            copy,
                            copy.equals(directory) ? endpoints : Map.of(),
                            member.draining());
                })
                .toList();
        if (copies.stream().noneMatch(copy -> copy.directory().equals(directory))) {
            return List.of();
        }
        List<ClusterRecord> changes = new ArrayList<>(copies);
        image.secret()
                .ifPresent(_ -> changes.add(new ClusterRecord.SecretSet(ClusterSecret.random(new SecureRandom()))));
        if (!image.brokerConfigs().clusterName().isEmpty()) {
            changes.add(new ClusterRecord.BrokerConfigured(
                    Optional.empty(),
                    BrokerConfigs.withoutName(image.brokerConfigs().cluster())));
        }
        return List.copyOf(changes);
    }

    /** Applies the same records directly to a stopped broker's state, because its fork may never have elected a leader. */
    public static void apply(ClusterState state, String clusterId, UUID directory) {
        for (ClusterRecord change : changes(state.view(), clusterId, directory, Map.of())) {
            StateRecord encoded = ClusterRecordCodec.encode(change);
            state.replay(new Record(0, 0, encoded.key(), encoded.value(), List.of()));
        }
    }
}
