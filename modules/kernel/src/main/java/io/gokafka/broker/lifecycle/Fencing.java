package io.gokafka.broker.lifecycle;

import io.gokafka.api.consensus.Consensus;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.FencedFile;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.thread.Worker;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Keeps replaced data directories out of the cluster. Such a directory is missing the votes and acknowledgments that its replacement has
 * given under the same ID, so an election that included it could lose committed records.
 *
 * <p>The list is also stored in this broker's data directory, because after a restart the metadata may not show it until there has been an
 * election.
 *
 * <p>Threading: one worker follows the metadata.
 */
final class Fencing implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final DataDirectory directory;
    private final String clusterId;
    private final ClusterMetadata metadata;
    private final Consensus consensus;
    private final PeerAnswers own;
    private final IdentityGuard identityGuard;
    private final Worker worker;

    /** Must be created before any replica takes part in its group. */
    Fencing(
            DataDirectory directory,
            String clusterId,
            ClusterMetadata metadata,
            Consensus consensus,
            PeerAnswers own,
            IdentityGuard identityGuard) {
        this.directory = directory;
        this.clusterId = clusterId;
        this.metadata = metadata;
        this.consensus = consensus;
        this.own = own;
        this.identityGuard = identityGuard;
        consensus.fence(Set.copyOf(own.fenced()));
        this.worker = Worker.start("fencing", INTERVAL, this::pass);
        metadata.onChange(image -> {
            if (!image.fenced().isEmpty()) {
                worker.wake();
            }
        });
    }

    private void pass() {
        List<UUID> known = own.fenced();
        List<UUID> named = metadata.image().fenced();
        if (!known.containsAll(named)) {
            List<UUID> all = ClusterState.latestFenced(
                    Stream.concat(known.stream(), named.stream()).toList());
            consensus.fence(Set.copyOf(all)); // before the write, which fails if the disk is full
            FencedFile.write(directory, clusterId, all);
            own.fenced(all);
            identityGuard.judge(List.of());
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
